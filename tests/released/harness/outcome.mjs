// The cases in tests/released, and their expected results.

import { outcomesIn } from "../../page/harness/outcomes.mjs";

export const { text, cases, outcome, assertHeld } = outcomesIn(new URL("../", import.meta.url));
