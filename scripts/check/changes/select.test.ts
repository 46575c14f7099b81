import { describe, expect, it } from 'vitest'
import { describeLeftOut } from './describe.ts'
import { projectFiles } from '../../release/check/git.ts'
import { EVERY_LAB_SPEC, MANUAL_SPECS, READERS } from './paths.ts'
import { select } from './select.ts'

const FILES = new Map(
  Object.entries({
    'src/kernel/clock.ts': '',
    'src/kernel/types.ts': '',
    'src/kernel/clock.test.ts': "import { now } from './clock.ts'\nimport type {\n  Time,\n} from './types.ts'",
    'src/cli/home.ts': 'export const home = {}',
    'src/cli/raft.test.ts': "import { home } from './home.ts'\nload('raft')",
    'src/cli/manual.test.ts': "read('docs/GUIDE.md')",
    'src/labs/kafka/lab.ts': "import '../../kernel/clock.ts'\nconst story = () => import('./narration/story.ts')",
    'src/labs/kafka/narration/story.ts': "import './deleted.ts'",
    'src/labs/kafka/view/index.tsx': "import './kafka.css'",
    'src/labs/kafka/tests/own.test.ts': '',
    'src/labs/kafka/tests/own.long.test.ts': '',
    'src/labs/raft/lab.ts': "import '../../kernel/clock.ts'",
    'src/labs/raft/lessons/two-logs.yaml': 'beats: [{ run: { lab: kafka } }]',
    'src/labs/raft/tests/own.test.ts': "import '../lab.ts'",
    'src/labs/ring/lab.ts': '',
    'src/tests/labs/safety.test.ts': "import '../../cli/home.ts'\nObject.keys(labs).filter((id) => id !== 'ring')",
    'src/tests/labs/labs.long.test.ts': "import '../../cli/home.ts'",
    'scripts/check/manual.test.ts': '',
    'e2e/labs/kafka.spec.ts': '',
    'e2e/page/time.spec.ts': "open('?lab=raft')",
    'e2e/sharing/keep.spec.ts': "open('?lab=kafka')",
  }),
)
const after = (...changed: string[]) => select(changed, FILES)

describe('a change in one lab', () => {
  const engine = after('src/labs/kafka/lab.ts')

  it('takes its own tests, the sweeps and its scenarios', () => {
    expect(engine.quickTests).toEqual([
      'src/labs/kafka/tests/own.test.ts',
      'src/tests/labs/safety.test.ts',
      'src/tests/labs/labs.long.test.ts',
      'scripts/check/manual.test.ts',
    ])
    expect(engine.ownSpecs).toEqual(['e2e/labs/kafka.spec.ts'])
    expect(engine.specs).toEqual(['e2e/labs/kafka.spec.ts', 'e2e/sharing/keep.spec.ts'])
  })

  it('reaches the runs of a lab with a lesson that visits it, but not that lab’s tests', () => {
    expect(engine).toMatchObject({ engines: ['kafka'] })
  })

  it.each([
    ['the raft lab under random faults', true],
    ["the names in 'ring/intro'", true],
    ['the lesson /src/labs/raft/lessons/reads.yaml', true],
    ['the lesson /src/labs/raft/lessons/two-logs.yaml', false],
    ['the kafka lab under random faults', false],
    ['a token goes round the ring', false],
    ['no story opens two lessons', false],
  ])('skips “%s”: %s', (title, isSkipped) => {
    expect(new RegExp(engine.otherLabsCases ?? '').test(title)).toBe(isSkipped)
  })

  it('keeps all cases if a sweep or a shared file has changed too', () => {
    for (const other of ['src/tests/labs/safety.test.ts', 'src/kernel/clock.ts'])
      expect(after(...engine.changed, other).otherLabsCases).toBeUndefined()
  })

  it('leaves the sweeps for later if only words and their tests have changed', () => {
    const words = after('src/labs/kafka/narration/story.ts', 'src/labs/kafka/tests/own.test.ts')
    expect(words.quickTests).toEqual(['src/labs/kafka/tests/own.test.ts', 'scripts/check/manual.test.ts'])
    expect(words.slowTests).toContain('src/tests/labs/safety.test.ts')
    expect(words.ownSpecs).toEqual(engine.ownSpecs)
    expect(after(...words.changed, ...engine.changed).quickTests).toEqual(engine.quickTests)
  })

  it('affects no run if it is in the view', () => {
    const view = after('src/labs/kafka/view/kafka.css')
    expect(view).toMatchObject({ engines: [], ownSpecs: ['e2e/labs/kafka.spec.ts'] })
    expect(view.quickTests).not.toContain('src/tests/labs/safety.test.ts')
  })

  it('takes the tests that load the lab by its name', () => {
    expect(after('src/labs/raft/lab.ts').quickTests).toContain('src/cli/raft.test.ts')
  })

  it('says what it leaves out', () => {
    const said = describeLeftOut(engine, ['source', 'unit', 'journeys'], [...FILES.keys()])
    expect(said).toContain('unaffected: 4 files of unit tests, 1 file of page tests')
    expect(said).toContain('(--all runs it): 1 file of slow tests and sweeps, 1 file of page tests')
  })
})

it('follows a shared file into the labs that import it', () => {
  const clock = after('src/kernel/clock.ts')
  expect(clock).toMatchObject({ isShared: true, engines: ['kafka', 'raft'] })
  expect(clock.quickTests).toEqual(expect.arrayContaining(['src/kernel/clock.test.ts', 'src/cli/raft.test.ts']))
  expect(clock.specs).toHaveLength(3)
})

it('leaves imports of types to the type check', () => {
  expect(after('src/kernel/types.ts').quickTests).not.toContain('src/kernel/clock.test.ts')
})

it('follows the importers of a deleted file', () => {
  expect(after('src/labs/kafka/narration/deleted.ts').affected).toContain('src/labs/kafka/lab.ts')
})

it('takes only the tests that read a changed page of the manual', () => {
  expect(after('docs/GUIDE.md')).toMatchObject({
    isOnlyDocs: true,
    quickTests: ['src/cli/manual.test.ts', 'scripts/check/manual.test.ts'],
    ownSpecs: [],
  })
})

it('runs a slow test at once if it has changed itself', () => {
  const test = 'src/labs/kafka/tests/own.long.test.ts'
  expect(after(test)).toMatchObject({ quickTests: expect.arrayContaining([test]), engines: [], ownSpecs: [] })
})

it.each(['package.json', 'vite.config.ts', 'scripts/vite/chunks.ts', 'src/files/saved-runs/saved/new.json'])(
  'takes everything after a change to %s',
  (path) => {
    const { untraceable, quickTests, slowTests, specs } = after(path)
    expect(untraceable).toBe(path)
    const all = [...FILES.keys()].filter((file) => /\.(test|spec)\.ts$/.test(file))
    expect(new Set([...quickTests, ...slowTests, ...specs])).toEqual(new Set(all))
  },
)

it('names only tests that the project has', () => {
  const paths = [...projectFiles().keys()]
  const patterns = READERS.flatMap(([, tests]) => tests.source.split('|^')).map((source) => new RegExp(source))
  expect(patterns.filter((pattern) => !paths.some((path) => pattern.test(path)))).toEqual([])
  expect(paths).toEqual(expect.arrayContaining([EVERY_LAB_SPEC, ...MANUAL_SPECS]))
})
