// Files that are dropped on the page.

/** Lets a file be held over the page, and then dropped. It holds a text, or bytes. */
export async function dropFile(page, file, name = "run.raft") {
  const data = await page.evaluateHandle(([held, fileName]) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([typeof held === "string" ? held : new Uint8Array(held)], fileName));
    return transfer;
  }, [typeof file === "string" ? file : [...file], name]);
  const event = (kind) => page.dispatchEvent("main", kind, { dataTransfer: data });
  await event("dragenter");
  await event("dragover");
  await page.getByText("Drop the file to open it").waitFor();
  await event("drop");
  await page.getByText("Drop the file to open it").waitFor({ state: "detached" });
}
