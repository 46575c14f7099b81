// Measurements: `npm run bench [-- --json] [--only=engine,page]`. With --json a line per figure, { name, value, unit }. The
// machine's own speed stands before them as `reference.mix`: compare ratios to it, not figures of two machines.
import { chapterFigures } from './page/chapters.ts'
import { cpuFigures } from './page/cpu.ts'
import { diagramFigures } from './page/diagram.ts'
import { dragFigures } from './page/drag.ts'
import { embedFigures } from './page/embed.ts'
import { engineParts } from './engine-parts.ts'
import { measure } from './measure.ts'
import { labEngineFigures } from './lab-engines.ts'
import { labFigures } from './labs.ts'
import { laneFigures } from './lanes.ts'
import { whyFigures } from './why.ts'
import { pageFigures } from './page/page.ts'
import { askFigures } from './page/ask.ts'
import { practiceFigures } from './page/practice.ts'
import { siteFigures, surveyFigures } from './page/surveys.ts'
import { whatIfFigures } from './page/what-if.ts'
import { programFigures } from './programs.ts'
import { ringFigures } from './ring.ts'
import { sessionFigures } from './session.ts'
import { writeFigures } from './writes.ts'
import { firstCommandFigures } from './page/first-command.ts'
import { inBrowser } from './page/browser.ts'
import { loadFigures } from './page/load.ts'

const lanes = async () => [...laneFigures(), ...(await diagramFigures())]

/** `--real` sits through the ten minutes of a session. */
const session = sessionFigures(process.argv.includes('--real'))

const valueOf = (flag: string) => process.argv.find((word) => word.startsWith(`${flag}=`))?.slice(flag.length + 1)

/** `--against=FOLDER` names another build of the page for `start`, `cpu` and `embed` to measure too. */
const against = valueOf('--against')

await measure(
  {
    ...engineParts,
    'lab-engines': labEngineFigures,
    ring: ringFigures,
    writes: writeFigures,
    programs: programFigures,
    lanes,
    why: whyFigures,
    page: pageFigures,
    start: async () => [...(await inBrowser(loadFigures)), ...(await firstCommandFigures(against))],
    labs: () => labFigures(valueOf('--labs')?.split(',')),
    cpu: () => cpuFigures(against),
    embed: () => embedFigures(against),
    chapters: chapterFigures,
    ask: askFigures,
    practice: practiceFigures,
    surveys: surveyFigures,
    'what-if': whatIfFigures,
    drag: dragFigures,
    sites: siteFigures,
    session,
  },
  process.argv,
)
