import { describe, expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import type { Subject } from '../../../../features/cause/subject.ts'
import type { Explanation } from '../../../../features/narration/explain.ts'
import { ask, askHeadline } from '../asked.testing.ts'
import { Student } from '../ring.testing.ts'

const SEEDS = [1, 2, 3]
/** Milliseconds after which every hint and repair has arrived. */
const SETTLES = 3000

/** An answer as plain lists. A card is `owners: n1 n2(struck)`. */
function read(answer: Explanation | null) {
  const { question, steps, diagram } = must(answer, 'an answer')
  const { lanes = [], arrows = [], bars = [], marks = [] } = diagram ?? {}
  return {
    question,
    steps: steps.map(({ text }) => text),
    roles: Object.fromEntries(lanes.flatMap(({ ids, note }) => ids.map((id) => [id, note]))),
    arrows: arrows.map(({ from, to, label }) => `${lanes[from]?.name} > ${lanes[to]?.name}: ${label}`),
    bars: bars.map(({ lane, label }) => `${lanes[lane]?.name}: ${label}`),
    marks: marks.map(({ lane, label }) => `${lanes[lane]?.name}: ${label}`),
    cards: marks.flatMap(({ shows }) =>
      shows.map(
        ({ name, cells }) => `${name}: ${cells.map(({ text, look }) => (look ? `${text}(${look})` : text)).join(' ')}`,
      ),
    ),
  }
}

const why = async (student: Student) => read(await askHeadline(student.wait(SETTLES).player))
const whyOf = async ({ player }: Student, subject: Subject) => read(await ask(player.timeline, subject))
const like = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern))

describe.each(SEEDS)('Why? in the ring, with seed %i', (seed) => {
  const copies = () => Student.open('copies', seed)
  const market = () => Student.open('market', seed)

  it('shows that a join waits for every member, although its keys have arrived', async () => {
    const answer = await why((await market()).press('add-server', 600).each('crash', ['n3']).press('add-server'))
    expect(answer.steps).toEqual(
      like(/^You crashed n3/, /asks every member/, /^n1 sends (lime|banana)/, /^n3 has not answered/),
    )
    expect(answer.cards).toContain('missing: n3(lacks)')
  })

  it('says why wiped owners that are running do not answer a read', async () => {
    const student = (await copies()).each('crash', ['n1', 'n2']).each('wipe', ['n1', 'n2'])
    const { steps } = await why(student.each('restart', ['n1', 'n2']).each('crash', ['n3'], SETTLES).ask('c1', 'read'))
    expect(steps[0]).toMatch(/^You emptied .*n1.*n2.*crashed n3/)
    expect(steps[2]).toMatch(/After a wipe, n1 and n2 answer no reads while joining again\.$/)
  })

  it('blames the cut and the stand-in for a stale read, and not an earlier failed write', async () => {
    const student = (await copies()).addTwoServers().each('crash', ['n2', 'n5']).ask('c1', 'write', 'Paris')
    student.each('restart', ['n2', 'n5'], 600).press('sloppy').cut('n2', 'n5')
    const answer = await why(student.ask('c1', 'write', 'Oslo').ask('c2', 'read'))
    expect(answer.question).toBe('Why does Ben read the stale value Paris?')
    expect(answer.steps).toEqual(like(/^You cut n2, n5/, /only stands in/, /Oslo is saved/, /only from n2 and n5/))
    const standIn = must(/^n\d/.exec(answer.steps[1] ?? '')?.[0], 'a stand-in')
    expect(answer.roles).toMatchObject({ n1: 'owner', n2: 'owner', n5: 'owner', [standIn]: 'stand-in' })
    expect(answer.bars).toContain(`${standIn}: hint: Oslo`)
  })

  it('shows where two siblings meet, before a read and after it', async () => {
    const student = (await copies()).press('siblings').press('w=1').cut('n1')
    student.ask('c1', 'write', 'Paris').ask('c2', 'write', 'Oslo').heal()
    for (const answer of [await why(student), await why(student.ask('c2', 'read'))]) {
      expect(answer.question).toBe('Why does alice have two versions, Paris and Oslo?')
      expect(answer.steps.slice(0, 3)).toEqual(like(/^You cut n1 off/, /without having read/, /^They meet at n\d by/))
      expect(answer.cards).toEqual(['Ada: saw Rome wrote Paris', 'Ben: saw nothing wrote Oslo'])
    }
  })

  it('shows who brings a deleted key back, before a read and after it', async () => {
    const student = (await copies()).mistake('noTombstones').each('crash', ['n3']).ask('c1', 'delete')
    expect((await whyOf(student, { type: 'item', process: 'n3', name: 'alice' })).question).toBe(
      'Why does n3 still have the deleted alice?',
    )
    student.each('restart', ['n3']).wait(SETTLES)
    expect(student.player.look().headline.text).not.toMatch(/n\d:\d/)
    for (const answer of [await why(student), await why(student.ask('c1', 'read'))]) {
      expect(answer.steps.slice(0, 2)).toEqual(like(/^You crashed n3/, /^Tombstones are off/))
      expect(answer.arrows).toContainEqual(expect.stringMatching(/^n3 > n[12]: Rome, by anti-entropy/))
    }
  })

  /** *Why?* beside the broken property in *Checks*. */
  function whyOfReturn(student: Student) {
    const { violations } = student.wait(SETTLES).player.timeline.chronicle
    const broken = violations.find(({ monitor }) => monitor === 'The deleted stay deleted')
    return whyOf(student, { type: 'event', seq: must(broken, 'a broken property').seq })
  }

  it('shows the delete, the copy that missed it and the value that comes back, for the broken property', async () => {
    const student = (await copies()).mistake('noTombstones').cut('n3').ask('c1', 'delete').heal()
    const { arrows, marks } = await whyOfReturn(student)
    expect(arrows).toEqual(expect.arrayContaining(like(/^n1 > n3: delete/, /^n3 > n[12]: Rome, by anti-entropy/)))
    expect(marks).toContain('n3: misses it, keeps Rome')
  })

  it('says that a former owner has missed a delete', async () => {
    const student = (await copies()).addTwoServers().press('siblings').press('w=1').press('sloppy')
    student.mistake('noTombstones').ask('c1', 'delete').cut('n5').ask('c1', 'read')
    const { steps, marks } = await whyOfReturn(student)
    expect(steps[0]).toMatch(/^You added n5\. So n3 stops being an owner of alice, and misses the delete/)
    expect(marks).toContain('n3: misses it, keeps Rome')
  })

  it('draws the cut and the failed write behind a read of the earlier value', async () => {
    const student = (await copies()).addTwoServers().cut('n5', 'n2').ask('c1', 'write', 'Paris', SETTLES)
    const { question, steps, arrows } = await why(student.ask('c2', 'read'))
    expect(question).toBe('Why does Ben read Rome, after alice = Paris was not confirmed?')
    expect(steps).toEqual(like(/^You cut n2, n5/, /Paris\. It is not confirmed/, /do not have alice = Paris/))
    expect(arrows).toContain('Ada > n1: alice = Paris')
    expect(arrows).not.toContain('Ada > n1: alice = Rome')
  })

  it('draws the write that no server got behind a read of the earlier value', async () => {
    const student = (await copies()).each('crash', ['n1']).ask('c1', 'write', 'Paris', SETTLES)
    const { steps } = await why(student.ask('c2', 'read'))
    expect(steps).toEqual(like(/^You crashed n1/, /n1 is down/, /no confirmation/, /It returns Rome/))
  })

  it('counts as Events does when a write fails, and shows the servers that own no copy', async () => {
    const student = (await copies()).addTwoServers().each('crash', ['n2', 'n5']).ask('c1', 'write', 'Paris')
    const answer = await why(student)
    expect(student.player.timeline.chronicle.history.records.at(-1)?.outcome).toMatchObject({
      why: '1 of 2 acknowledgements in time',
    })
    expect(answer.steps).toEqual(
      like(/^You crashed n2 and n5/, /are down/, /needs 2 confirmations \(W = 2\), and has 1/, /no confirmation/),
    )
    expect(answer.cards).toEqual(['owners: n1 n5(struck) n2(struck)', 'up, not owners: n3(lacks) n4(lacks)'])
    const later = await why(student.each('restart', ['n2', 'n5']))
    expect(later.question).toBe('Why does alice = Paris take effect, although it was not confirmed?')
  })

  it('never says that an unconfirmed write has failed, and names the server that passes it on', async () => {
    const answer = await why((await market()).each('pause', ['n2']).ask('c1', 'write', '2kg'))
    expect(answer.steps).toEqual(
      like(/^You paused n2/, /^n4 does not own mango, so it passes the write on to n2/, /cannot know/),
    )
    expect(JSON.stringify(answer)).not.toMatch(/fail/)
  })

  it('follows a lost write to a server that joined after it', async () => {
    const student = (await market()).ask('c1', 'write', '2kg').press('add-server', 900)
    student.each('crash', ['n5']).each('wipe', ['n5']).each('restart', ['n5'], SETTLES)
    const loss = student.player
      .look()
      .context.answers.find(({ verdict, text }) => verdict === 'lost' && text.includes('mango'))
    const answer = await whyOf(student, { type: 'operation', id: must(loss, 'a loss').operation })
    expect(answer.steps.at(-1)).toMatch(/^You emptied the disk of n5\. n5 had the only copy of mango = 2kg\./)
    expect(answer.arrows).toContain('n2 > n5: key transfer')
    expect((await why(student)).steps.at(-1)).toMatch(/^You emptied the disk of n5/)
  })

  it('names the removal that has lost a key, before a read and after it', async () => {
    const student = (await market()).each('crash', ['n2'])
    student.do({ type: 'act', process: 'n1', action: { type: 'remove', server: 'n2' } })
    for (const answer of [await why(student), await why(student.ask('c1', 'read'))])
      expect(answer.steps).toContainEqual(
        expect.stringMatching(/take n2 out of the ring\. n2 had the only copy of mango/),
      )
  })

  it('compares the timestamps of two writes, and begins at the wrong clock', async () => {
    const student = (await copies()).do({ type: 'clock', process: 'n1', offset: 2_000_000 })
    const answer = await why(student.ask('c1', 'write', 'Paris').ask('c2', 'write', 'Oslo'))
    expect(answer.steps[0]).toBe('You set the clock of n1 2 s ahead.')
    expect(answer.cards).toEqual(like(/^Oslo: 2\.\d+ s\(struck\)/, /^Paris: 3\.\d+ s\(decides\)/))
  })

  it('answers about the server that is asked, and about its old value', async () => {
    const student = (await copies()).press('anti-entropy').set({ hints: 'next', sloppyQuorum: false })
    student.each('crash', ['n2']).ask('c1', 'write', 'Paris').each('restart', ['n2'], SETTLES)
    for (const subject of [
      { type: 'process', process: 'n2' },
      { type: 'item', process: 'n2', name: 'alice' },
    ] as const)
      expect(await whyOf(student, subject)).toMatchObject({
        question: 'Why does n2 not have alice = Paris?',
        steps: like(/^You crashed n2/, /is saved/, /anti-entropy is off/),
      })
    expect((await whyOf(student, { type: 'process', process: 'n3' })).question).toBe('Why does n3 have alice = Paris?')
  })

  it('draws the hops of a lookup that Events counts', async () => {
    const student = (await Student.open('chord', seed)).press('lookup')
    const answer = await why(student)
    const hops = Number(/after (\d+) hop/.exec(student.player.look().headline.text)?.[1])
    expect(answer.arrows.filter((arrow) => arrow.includes('who has'))).toHaveLength(hops)
  })
})
