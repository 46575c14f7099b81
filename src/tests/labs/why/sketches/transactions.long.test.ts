import { describe, expect, it } from 'vitest'
import { findControl } from '../../../../features/controls/find-control.ts'
import { lab } from '../../../../labs/transactions/lab.ts'
import type { TransactionsView } from '../../../../labs/transactions/view-model/view-types.ts'
import { askHeadline } from '../asked.testing.ts'
import { playTopic } from '../../free-play/play-topic.testing.ts'

const SETTLED = 4000

describe.each([1, 2, 3])('Why? in Transactions, with seed %i', (seed) => {
  it('blames a cut, and no crash, for a broken connection', async () => {
    const { click, cut, headline, why } = await playTopic(lab, 'isolation', seed)
    click('run-next', 300)
    cut('T2', 300)
    click('run-next', SETTLED)
    click('run-next', SETTLED)
    const { question, steps } = await why()
    expect(headline()).toBe('Bob must start again: a broken connection rolled back what was not committed.')
    expect(question).toBe('Why must Bob start again?')
    expect(steps[0]).toMatch(/^You cut .*Bob/)
    expect(steps.join(' ')).not.toMatch(/crash|restart/)
  })

  it('blames a crash of the database for what it rolls back', async () => {
    const { click, play, headline, why } = await playTopic(lab, 'isolation', seed)
    click('run-next', 300)
    play({ type: 'crash', process: 'db' }, 300)
    play({ type: 'restart', process: 'db' }, SETTLED)
    expect(headline()).toBe('Alice must start again: the crash rolled back what was not committed.')
    expect((await why()).steps[0]).toMatch(/^You crashed the database/)
  })

  it('says by her name why a paused doctor cannot go next', async () => {
    const { player, play, headline } = await playTopic(lab, 'isolation', seed)
    play({ type: 'pause', process: 'T1' }, 100)
    expect(findControl(player.look().controls, 'run-next')).toMatchObject({ disabled: 'Alice is next, but is paused' })
    play({ type: 'invoke', client: 'T1', operation: { type: 'begin' } })
    expect(headline()).toBe('Not done: Alice is paused.')
    expect(await askHeadline(player)).toBeNull()
  })

  it('draws the reads and writes of a write skew', async () => {
    const { click, why } = await playTopic(lab, 'isolation', seed)
    for (let turn = 0; turn < 8; turn++) click('run-next', 300)
    const { question, labels } = await why()
    expect(question).toBe('Why is there a write skew?')
    expect(labels.slice(0, 4)).toEqual([
      'reads Bob’s row',
      'reads Alice’s row',
      'writes Alice’s row',
      'writes Bob’s row',
    ])
  })

  it('draws no yes for a service that crashes before it is on disk', async () => {
    const { player, click, play, headline, why } = await playTopic(lab, 'two-phase', seed)
    const cells = () => player.look<TransactionsView>().view.shop?.tickets[0]?.cells ?? []
    click('order')
    while (!cells().some(({ service, isSaving }) => service === 'stock' && isSaving)) player.wait(200)
    play({ type: 'crash', process: 'desk' })
    play({ type: 'crash', process: 'stock' }, SETTLED)
    const { lanes = [], bars = [] } = (await askHeadline(player))?.diagram ?? {}
    const voters = bars.flatMap(({ lane, label }) => (label.startsWith('yes') ? (lanes[lane]?.ids ?? []) : []))
    expect(headline()).toMatch(/blocked: three services voted yes/)
    expect(voters.toSorted()).toEqual(['bar', 'shelf', 'till'])
    expect((await why()).labels).toContain('crashes before its yes is saved')
  })

  it('shows the votes behind a commit, and the missing one behind an abort', async () => {
    const { player, click, play, cut, why } = await playTopic(lab, 'two-phase', seed)
    click('order', SETTLED)
    expect((await why()).cards).toEqual(['till yes', 'stock yes', 'bar yes', 'shelf yes'])
    click('order')
    while (!player.look().context.world.flights.some(({ type }) => type === 'Prepare')) player.wait(500)
    cut('stock', 100)
    player.wait(1_500_000)
    play({ type: 'mend', links: player.timeline.world.cuts() }, 3 * SETTLED)
    const { question, steps, cards } = await why()
    expect(question).toMatch(/^Why is \w+’s order aborted\?$/)
    expect(steps[0]).toMatch(/^You cut stock off/)
    expect(cards).toEqual(['till yes', 'stock missing', 'bar yes', 'shelf yes'])
  })

  it('begins a refund that waits at the payment', async () => {
    const { player, click, play, headline, why } = await playTopic(lab, 'sagas', seed)
    click('break')
    click('order')
    while (!headline().includes('undoes its steps')) player.wait(5000)
    play({ type: 'crash', process: 'till' }, SETTLED)
    expect((await why()).steps).toEqual([
      expect.stringMatching(/^Ada pays/),
      'You crashed till.',
      expect.stringMatching(/the till is down\. An undo must not fail/),
    ])
  })
})
