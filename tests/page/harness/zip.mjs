// Reads the zip files that the page saves.

import { inflateRawSync } from "node:zlib";

/** Length of the record that ends a zip file without a comment. */
const END_RECORD_BYTES = 22;
const DIRECTORY_HEADER_BYTES = 46;
const LOCAL_HEADER_BYTES = 30;

/**
 * Returns the text of each deflated file by its name, in the order of the central directory.
 * @param {Buffer} zip
 * @returns {Record<string, string>}
 */
export function unzip(zip) {
  const end = zip.length - END_RECORD_BYTES;
  /** @type {Record<string, string>} */
  const files = {};
  for (let header = zip.readUInt32LE(end + 16); header < end;) {
    const [nameLength, extraLength, commentLength] = [28, 30, 32].map((field) => zip.readUInt16LE(header + field));
    const [size, local] = [20, 42].map((field) => zip.readUInt32LE(header + field));
    const nameStart = header + DIRECTORY_HEADER_BYTES;
    const dataStart = local + LOCAL_HEADER_BYTES + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
    const name = zip.toString("utf8", nameStart, nameStart + nameLength);
    files[name] = inflateRawSync(zip.subarray(dataStart, dataStart + size)).toString();
    header = nameStart + nameLength + extraLength + commentLength;
  }
  return files;
}
