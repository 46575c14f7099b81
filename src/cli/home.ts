import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

/** The locations of the product's assets, and how to invoke its CLI. */
export interface Home {
  /** The command prefix shown in advice. */
  call: string
  /** The command that opens the page. */
  openPage: string
  /** The folder of the labs' folders with their scenarios: `raft/scenarios/leader-crash.json`. */
  labs: string
  /** The same for comparisons of two labs: `cap/scenarios/one-cut.yaml`. */
  comparisons: string
  /** The path of package.json. */
  manifest: string
  /** The built page. */
  page: string
  /** Entry points of the child processes for hunts, checks, marking, surveys, figures and benchmarks. */
  programs: { hunt: URL; check: URL; grade: URL; survey: URL; figures: URL; bench: URL }
}

const root = join(import.meta.dirname, '../..')
const program = (path: string): URL => pathToFileURL(join(root, path))

/** Paths in this repository. The package build substitutes `home.packed.ts`. */
export const home: Home = {
  call: 'npm run -s netsplit --',
  openPage: 'npm start',
  labs: join(root, 'src/labs'),
  comparisons: join(root, 'src/comparisons'),
  manifest: join(root, 'package.json'),
  page: join(root, 'dist'),
  programs: {
    hunt: program('src/cli/hunt/worker.ts'),
    check: program('src/cli/check/worker.ts'),
    grade: program('src/cli/grade/worker.ts'),
    survey: program('src/cli/survey/worker.ts'),
    figures: program('src/cli/figures/worker.ts'),
    bench: program('bench/run.mjs'),
  },
}
