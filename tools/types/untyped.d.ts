// The parts that tools/docs/film.mjs uses of a package that has no types.

declare module "gifenc" {
  type Palette = number[][];
  type Frame = { palette?: Palette; delay: number; transparent: boolean; transparentIndex: number; dispose: number };
  const gifenc: {
    GIFEncoder(): {
      writeFrame(indexed: Uint8Array, width: number, height: number, frame: Frame): void;
      finish(): void;
      bytes(): Uint8Array;
    };
    quantize(rgba: Uint8Array, colours: number): Palette;
    applyPalette(rgba: Uint8Array, palette: Palette): Uint8Array;
  };
  export default gifenc;
}
