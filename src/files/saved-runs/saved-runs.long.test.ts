import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { builtInFiles } from '../../cli/built-in.ts'
import { netsplit } from '../../cli/tests/netsplit.testing.ts'
import { verify } from '../../cli/verify.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { planOnDisk, readEarlierPlans } from '../../cli/plans.ts'
import { planOfFile, planWith } from './earlier-plans.ts'
import { readLink } from './read-link.ts'
import { dataOf, digestOf } from './shared-run.ts'

/** Runs as each release wrote them, as files and as links, with the fingerprint that they had. */
const SAVED = join(import.meta.dirname, 'saved')

interface SavedLink {
  name: string
  /** Omitted for a comparison, whose link has both fingerprints. */
  fingerprint?: string
  link: string
}

const read = (...path: string[]): unknown => JSON.parse(readFileSync(join(SAVED, ...path), 'utf8'))

const releases = readdirSync(SAVED).map((release) => ({
  release,
  files: readdirSync(join(SAVED, release)).filter(
    (file) => file.endsWith('.json') && !['links.json', 'scenario-links.json', 'kept-runs.json'].includes(file),
  ),
  links: read(release, 'links.json') as SavedLink[],
  scenarioLinks: (existsSync(join(SAVED, release, 'scenario-links.json'))
    ? read(release, 'scenario-links.json')
    : []) as SavedLink[],
}))

describe.each(releases)('a run saved with $release', ({ release, files, links, scenarioLinks }) => {
  it.each(files)('in the file %s opens completely and reaches its fingerprint', async (file) => {
    const verified = await verify(read(release, file), file)
    expect(verified.doubts).toEqual([])
    expect(verified.sameFingerprint).toBe(true)
    expect(verified.beside?.sameFingerprint ?? true).toBe(true)
    expect(verified.outcome).toBe('passed')
  })

  it.each(scenarioLinks)('in a link to $name finds its script', async ({ name, link }) => {
    const found = await readLink(labsOnDisk(), link, planOnDisk)
    expect(found).toMatchObject({ ok: true, value: { doubts: [], shared: { plan: { id: name } } } })
  })

  it.each(links)('in the link $name opens completely and reaches its fingerprint', async ({ link, ...saved }) => {
    const found = await readLink(labsOnDisk(), link, planOnDisk)
    if (!found.ok) throw new Error(found.error)
    const { lab, shared, doubts } = found.value
    expect(doubts).toEqual([])
    const fingerprint = saved.fingerprint ?? shared.fingerprint
    expect(fingerprint).toMatch(/^[0-9a-f]{16}$/)
    const again = await verify(dataOf(lab, shared), link)
    expect(again).toMatchObject({ fingerprint, doubts: [], outcome: 'passed' })
    expect(again.beside?.fingerprint).toBe(shared.beside?.fingerprint ?? undefined)
  })
})

it.each([
  '09dac40a/scenarios/search-raft-vote-twice.json',
  '09dac40a/course/own-lesson.yaml',
  '393e588d/scenarios/two-sites.yaml',
  '9146edac/scenarios/applied-twice.yaml',
  '9146edac/scenarios/local-quorum.yaml',
  '9146edac/scenarios/majority-lost.yaml',
  '4d151638/scenarios/a-crooked-way.yaml',
  '4d151638/scenarios/old-until-a-repair.yaml',
  '4d151638/scenarios/one-cut.yaml',
  '4d151638/scenarios/rolling-restart.yaml',
  '4d151638/scenarios/wait-out-the-doubt.yaml',
  '2c02e17f/scenarios/a-certificate.yaml',
  '2c02e17f/scenarios/a-reducer.yaml',
  '2c02e17f/scenarios/asking-the-time.yaml',
  '2c02e17f/scenarios/many-tokens.yaml',
  '2c02e17f/scenarios/tasks-and-caches.yaml',
  '2c02e17f/scenarios/who-knows.yaml',
])('%s passes', async (file) => {
  expect(await netsplit('run', join(SAVED, file))).toMatchObject({ status: 0, stderr: '' })
})

it.each(['raft', 'gossip', 'ring'])('a %s run that 1.1.0 put into paced steps ends as it did', async (lab) => {
  const { fingerprints } = read('61363f1c', 'browser/storage.json') as { fingerprints: Record<string, string> }
  const { status, stdout } = await netsplit('run', join(SAVED, '61363f1c', `talk/${lab}.json`))
  expect(status).toBe(0)
  expect(stdout).toContain(`fingerprint ${fingerprints[lab]}`)
})

it('a scenario of 1.7.0 keeps its first index', async () => {
  expect(await netsplit('run', join(SAVED, '2c02e17f/scenarios/first-index.yaml'))).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('every server has a snapshot up to index 9'),
  })
})

it('a link of 1.7.0 keeps its 500 virtual nodes, and the sender’s client', async () => {
  const { link = '' } =
    (read('2c02e17f', 'links.json') as SavedLink[]).find(({ name }) => name === 'ring-many-tokens') ?? {}
  const { view } = read('2c02e17f', 'ring-many-tokens.json') as { view: { inputs: object } }
  expect(view.inputs).toEqual({ client: 'c2' })
  const run = { setup: { config: { tokens: 500 } } }
  expect(await readLink(labsOnDisk(), link, planOnDisk)).toMatchObject({
    value: { shared: { run, view: { inputs: view.inputs } } },
  })
})

const REWRITTEN = {
  format: 1,
  lab: 'zookeeper',
  title: 'New',
  seed: 1,
  expect: ['always no violation'],
  question: 'A new question?',
  until: '1s',
}
const owners = [...new Set(builtInFiles().map(({ id }) => dirname(id)))]
const plans = (await Promise.all(owners.map(readEarlierPlans))).flatMap((own) => Object.entries(own))

describe('a link to a ready-made scenario', () => {
  const kept = plans.flatMap(([id, versions]) => Object.keys(versions).map((digest) => ({ id, digest })))

  it('shows the question and the answers of its story after that was rewritten', async () => {
    const { link = '' } =
      (read('e246d58b', 'links.json') as SavedLink[]).find(({ name }) => name === 'zookeeper-intro') ?? {}
    const rewritten = await planOfFile(labsOnDisk(), 'zookeeper/intro', REWRITTEN)
    expect(rewritten?.scene).toEqual({ question: 'A new question?', answers: [] })
    const found = await readLink(labsOnDisk(), link, (id, digest) =>
      planWith(id, digest, rewritten, () => readEarlierPlans('zookeeper')),
    )
    if (!found.ok) throw new Error(found.error)
    expect(found.value.doubts).toEqual([])
    expect(found.value.shared.plan?.scene?.question).toBe('How does a lock pass on when its holder dies?')
    expect(found.value.shared.plan?.scene?.answers.length).toBeGreaterThan(0)
  })

  it('knows the released comparisons, with their questions', () => {
    const versions = Object.values(Object.fromEntries(plans)['cap/intro'] ?? {})
    expect(versions[0]?.scene?.question).toBe('A server is cut off from the others. Should it still answer?')
  })

  it('knows those of the first release', () => expect(kept.length).toBeGreaterThanOrEqual(80))

  it.each(kept)('finds $id as it was at $digest', async ({ id, digest }) => {
    const plan = await planOnDisk(id, digest)
    expect(plan?.id).toBe(id)
    if (plan !== null) expect(digestOf(plan)).toBe(digest)
  })
})
