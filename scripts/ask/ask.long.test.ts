import { readdirSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { sourceOfFile } from './file-sources.ts'
import { buildIndex } from './build-index.ts'
import { contentFiles } from '../vite/scenario-index.ts'
import { labsOnDisk, practiceKinds } from '../../src/cli/loaders.ts'
import { byTheme, firstQuestions, scenariosOf } from '../../src/app/learn/ask/lists.ts'
import { ideasOf } from '../../src/app/learn/ask/ideas.ts'
import { loadIndex } from '../../src/app/learn/ask/load-index.ts'
import { isScenario } from '../../src/app/learn/ask/search/item.ts'
import { find } from '../../src/app/learn/ask/search/rank.ts'
import { shortlist } from '../../src/app/learn/ask/search/shortlist.ts'
import { termsOf } from '../../src/app/learn/ask/search/terms.ts'
import { findLeftOut } from '../../src/app/learn/gallery/left-out-subjects.ts'
import { ROLES } from '../../src/practice/roles.ts'

const index = await loadIndex()
const files = contentFiles('.')
const firstThree = (question: string) => shortlist(find(index, question), 3)
const idsOf = (wanted: string) => index.items.filter(({ kind }) => kind === wanted).map(({ id }) => id)

const questions = readFileSync(new URL('questions.txt', import.meta.url), 'utf8')
  .trim()
  .split(/\r?\n/)
  .slice(1)
  .map((line) => {
    const [question = '', labels = ''] = line.split(' | ')
    const [lab, ...names] = labels.split(' ')
    return { question, answers: names.map((name) => (/[/:]/.test(name) ? name.replace(/.*:/, '') : `${lab}/${name}`)) }
  })

test('nine of ten questions have a right answer among the first three', () => {
  const asked = questions.filter(({ answers }) => answers.length > 0)
  const missed = asked.filter(({ question, answers }) => !firstThree(question).some(({ id }) => answers.includes(id)))
  expect(missed.length / asked.length, JSON.stringify(missed)).toBeLessThanOrEqual(0.1)
})

test('eight of ten questions off the subject find nothing', () => {
  const asked = questions.filter(({ answers }) => answers.length === 0)
  const answered = asked.filter(({ question }) => firstThree(question).length > 0)
  expect(answered.length / asked.length, JSON.stringify(answered)).toBeLessThanOrEqual(0.2)
})

test('each listed scenario is found by its own question', () => {
  const listed = index.items.filter((item) => item.listed !== undefined)
  expect(listed.filter((item) => !firstThree(item.title).includes(item))).toEqual([])
})

test.each(['zone', 'AZ', 'region', 'rack', 'data center'])('the scenarios on sites are found by “%s”', (word) => {
  const answers = {
    [`are two ${word}s enough`]: 'raft/two-sites',
    [`one node in a third ${word}`]: 'raft/third-site',
    [`leader in a far ${word}`]: 'raft/far-leader',
    [`link between two ${word}s breaks`]: 'raft/cable-breaks',
    [`does my ${word} catch up after an outage`]: 'raft/site-catches-up',
    [`can Cassandra lose a write with its ${word}`]: 'ring/write-lost-with-its-site',
  }
  const idsFor = (question: string) => firstThree(question).map(({ id }) => id)
  for (const [question, id] of Object.entries(answers)) expect(idsFor(question), question).toContain(id)
  expect(firstThree(word).map(({ topic }) => topic)).toContain('data centres')
})

test.each([
  ['what happens when the leader crashes', 'raft/leader-crash'],
  ['name my own servers and data centres', 'raft/intro-sites'],
  ['enter my own etcd cluster', 'raft/intro-sites'],
  ['What can I not afford to lose?', 'raft/intro-sites'],
  ['my own Cassandra cluster', 'ring/intro-sites'],
  ['Paxos pseudocode', 'paxos/single-decree'],
  ['pseudo code of multi-paxos', 'paxos/multi-paxos'],
  ['Why is Paxos safe?', 'paxos/single-decree'],
  ['homework on two-phase commit', 'transactions/shop-one-crash'],
  ['How does 2PC differ from Paxos?', 'transactions/shop-two-phase'],
  ['Raft rules', 'raft/raft'],
  ['what does PBFT assume', 'generals/pbft'],
  ['2PC algorithm', 'transactions/two-phase-commit'],
  ['proof of Chandy-Lamport', 'broadcast/chandy-lamport'],
])('“%s” finds %s first', (question, id) => expect(firstThree(question)[0]?.id).toBe(id))

test.each(['Paxos', 'vector clocks', 'what happens when the leader crashes'])(
  '“%s” names each lesson once, and its answers link to theirs',
  (question) => {
    const ideas = ideasOf(shortlist(find(index, question), 12), index.items)
    const shown = ideas.flatMap(({ item, also }) => (also ? [item, also] : item))
    expect(shown).toEqual([...new Set(shown)])
    expect(ideas[0]?.item).toBe(firstThree(question)[0])
    expect(ideas.filter(({ also }) => also !== undefined)).not.toEqual([])
  },
)

test('the crash of a leader links to the lesson on elections', () => {
  const [first] = ideasOf(find(index, 'what happens when the leader crashes'), index.items)
  expect([first?.item.id, first?.also?.id]).toEqual(['raft/leader-crash', 'raft/elections'])
})

test('no subject that the course leaves out is a keyword', () => {
  const keywords = files.flatMap(({ said }) => said.keywords ?? said.course?.keywords ?? [])
  expect(keywords.filter((keyword) => findLeftOut(keyword))).toEqual([])
})

test('the index takes at most 250 kB compressed', () => {
  expect(gzipSync(JSON.stringify(index)).length).toBeLessThanOrEqual(250_000)
})

test('the index has every file and every survey', async () => {
  expect(index.items.map(({ id }) => id)).toEqual(expect.arrayContaining(files.map(({ id }) => id)))
  const surveys = Object.entries(labsOnDisk()).map(async ([lab, load]) =>
    ((await (await load()).surveys?.()) ?? []).map(({ id }) => `${lab}/${id}`),
  )
  expect(idsOf('survey').toSorted()).toEqual((await Promise.all(surveys)).flat().toSorted())
})

test('a challenge is shown and found by its task alone', () => {
  const challenges = files.filter(({ kind }) => kind === 'challenge')
  expect(challenges.length).toBeGreaterThan(40)
  for (const file of challenges) {
    const secret = { why: 'SECRET', hints: ['SECRET'], impossible: 'SECRET', conclusion: 'SECRET', recap: ['SECRET'] }
    const said = { ...file.said, ...secret, challenge: { goal: '', ...file.said.challenge, ...secret } }
    expect(sourceOfFile({ ...file, said })).toEqual(sourceOfFile(file))
  }
})

test('practice is not found by the rule that solves it', async () => {
  for (const { id, lab, title, step } of await practiceKinds()) {
    const item = index.items.find((one) => one.kind === 'practice' && one.id === id)
    expect(item).toMatchObject({ title, line: 'Exercises to work out by hand, marked at once.' })
    const shown = termsOf(`${lab} ${title} ${item?.line}`)
    expect(termsOf(step).filter((term) => item && !shown.includes(term) && index.scores(term).has(item))).toEqual([])
  }
})

test.each(['raft', 'gossip', 'ring'])('%s lists its basics first', (lab) => {
  const first = firstQuestions(index.items, lab)
  expect(first.map(({ listed }) => listed)).toEqual([1, 2, 3, 4, 5, 6])
  expect(byTheme(scenariosOf(index.items, lab), lab)[0]?.items[0]).toBe(first[0])
})

test('each scenario has two other listed ones as its related questions', () => {
  const { related } = buildIndex(files.map(sourceOfFile))
  const listed = new Set(files.filter(({ said }) => said.listed !== undefined).map(({ id }) => id))
  for (const { id } of index.items.filter(isScenario))
    expect(
      related[id]?.filter((other) => other !== id && listed.has(other)),
      id,
    ).toHaveLength(2)
})

test.each(['what if', 'compare two runs', 'two settings side by side'])('“%s” finds What if…', (question) => {
  expect(firstThree(question).map(({ title }) => title)).toContainEqual(expect.stringContaining('What if…'))
})

test.each([
  ['Be the Paxos acceptor', 'role acceptor'],
  ['be the raft leader', 'role leader'],
  ['Unique ids', 'program unique-ids'],
  ['Echo', 'program echo'],
  ['save a backup', 'manual SHARING#save-a-backup'],
  ['how do I back up my work?', 'manual SHARING#save-a-backup'],
  ['how do I hand in homework', 'manual TEACHING#what-a-student-does'],
  ['how do I submit my assignment?', 'manual TEACHING#what-a-student-does'],
  ['how to mark homework', 'manual TEACHING#mark-the-hand-ins'],
  ['how do I grade assignments?', 'manual TEACHING#mark-the-hand-ins'],
])('“%s” finds the %s first', (question, wanted) => {
  expect(firstThree(question).map(({ kind, id }) => `${kind} ${id}`)[0]).toBe(wanted)
})

test('each role and each program is found by its title', () => {
  const all = index.items.filter(({ kind }) => kind === 'role' || kind === 'program')
  expect(all).toHaveLength(ROLES.length + readdirSync('src/labs/workbench/exercises').length)
  const shown = (question: string) => ideasOf(shortlist(find(index, question), 12), index.items).map(({ item }) => item)
  expect(all.filter((item) => !shown(item.title).includes(item))).toEqual([])
})

test.each(['broadcast', 'exactly once'])('the subject “%s” comes before the exercise of that name', (subject) => {
  expect(firstThree(subject)[0]?.kind).not.toBe('program')
})
