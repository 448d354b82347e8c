// The web app's budgets, for the size check, the benchmark and the tests. docs/reference/speed.md explains them.

export const BUDGETS = {
  firstPictureKb: 350,
  tenSecondsKb: 600,
  articleKb: 1_000,
  singleFileKb: 3_500,
  /** Relative to the last release. */
  frameRatio: 1.15,
  /** With nine servers or 200 entries, relative to the default cluster. */
  largeFrameRatio: 1.3,
  idleFrames: 0,
  /** Of an export, import or grading at the usual size. */
  freezeMs: 200,
};
