import { expect, it } from 'vitest'
import { findControl } from '../../../contract/controls/find-control.ts'
import { type Command, type LabTypes, must, seconds } from '../../../kit/index.ts'
import { Player } from '../../../tests/labs/free-play/player.testing.ts'
import { lab } from '../lab.ts'
import type { KafkaView } from '../view-model/view-types.ts'

async function open(topic: string) {
  const player = await Player.open(
    lab,
    must(
      lab.topics?.find(({ id }) => id === topic),
      topic,
    ),
  )
  player.wait(seconds(1))
  /** Presses a control or gives a command, and waits. */
  return (move: string | Command<LabTypes> | null, wait = 0.1) => {
    if (typeof move === 'string') player.press(must(findControl(player.look().controls, move), move))
    else if (move !== null) player.press({ commands: [move] })
    player.wait(seconds(wait))
    const screen = player.look<KafkaView>()
    return { ...screen, ...screen.situation, labels: screen.offers.map(({ label }) => label) }
  }
}

it('leads from one copy in sync through an unclean election to the advice min.insync=2', async () => {
  const play = await open('replication')
  for (const id of ['acks=all', 'min-insync=1']) play(id)
  play('stop-copying', 0.3)
  const lagging = play('send', 0.5)
  expect(lagging.text).toBe(
    '“brown” is stored, but not committed: Broker 2 cannot reach the leader but still counts as in sync.',
  )
  const left = (lagging.waitsUntil ?? 0) - lagging.context.at
  expect(play(null, left / 1e6 - 0.01).view.partitions[0]?.replicas[0]?.proposed).toBeNull()
  expect(play(null, 0.02).view.partitions[0]?.replicas[0]?.proposed).toEqual(['b1'])
  expect(play(null, 1).text).toBe('“brown” is committed: the only in-sync replica has it.')

  const offline = play('crash', 1)
  expect([offline.state, ...offline.labels.slice(0, 2)]).toEqual([
    'stuck',
    'Restart Broker 1',
    'Force an unclean election',
  ])

  const waiting = play({ type: 'configure', config: { acks: '1', unclean: true } }, 0.5)
  expect([waiting.state, waiting.labels[0]]).toEqual(['waiting', 'Force an unclean election'])
  const lost = play(null, ((waiting.waitsUntil ?? 0) - waiting.context.at) / 1e6 + 1)
  expect([lost.text, lost.labels[0]]).toEqual([
    expect.stringMatching(/^“brown” is lost/),
    'Demand two copies: min.insync=2',
  ])
})

it('counts the lost records, and says who may lead once the new leader is gone', async () => {
  const play = await open('replication')
  const links = ['b2', 'b3', 'k1'].flatMap((id) => [
    { from: 'b1', to: id },
    { from: id, to: 'b1' },
  ])
  play({ type: 'cut', links })
  play('send')
  expect(play('send', 3).text).toMatch(/^2 records are lost: Broker 1 acknowledged them/)
  for (const process of ['b2', 'b3']) play({ type: 'crash', process }, 2)
  const { text, why } = play({ type: 'restart', process: 'b2' }, 2)
  expect(text).toMatch(/^Only the old leader has \d records: only Broker 3 may lead Partition 0, and it is down/)
  expect(why).toContain('Broker 1 is cut off, and Broker 2 runs, but is passed over')
})

it('spreads the records, so that every member gets work', async () => {
  const play = await open('groups')
  for (let i = 0; i < 2; i++) play('send-batch', 3)
  const { view, text } = play('send-batch', 3)
  expect(view.partitions.slice(0, 2).map(({ end }) => end)).toEqual([9, 8])
  expect(view.consumers.slice(0, 2).map(({ processed }) => processed > 0)).toEqual([true, true])
  expect(text).toBe('Every record is processed. None was repeated this time.')
})

it('says where records are that too few brokers cannot commit', async () => {
  const play = await open('groups')
  for (const process of ['b1', 'b2']) play({ type: 'crash', process }, 2)
  expect(play('send-batch', 1).text).toBe(
    '5 records wait in the producer: only Broker 3 is in sync, and min.insync.replicas is 2.',
  )
})

it('does not call a commit decided before its log has committed it, and repairs the controller first', async () => {
  const play = await open('transactions')
  for (const id of ['begin', 'send']) play(id, 0.5)
  play({ type: 'crash', process: 'b1' }, 2)
  for (const process of ['b2', 'k1']) play({ type: 'crash', process }, 0)
  const { text, labels } = play('commit', 4)
  expect(text).toBe('The commit is not decided yet: Broker 2 is down, and the controller is down.')
  expect(labels[0]).toBe('Restart Controller')
})

it('counts down to the abort of a crashed producer’s transaction', async () => {
  const play = await open('transactions')
  for (const id of ['begin', 'send']) play(id, 1)
  const { state, waitsUntil = 0, context } = play({ type: 'crash', process: 'w1' })
  expect(state).toBe('waiting')
  expect(play(null, (waitsUntil - context.at) / 1e6 - 0.01).view.transactions?.ids[0]?.state).toMatch(/^Ongoing/)
  expect(play(null, 0.02).view.transactions?.ids[0]?.state).toBe('Prepare Abort')
})

it('says that an expelled consumer that still reads does not know it', async () => {
  const play = await open('groups')
  const links = ['b1', 'b2', 'b3'].flatMap((id) => [
    { from: 'c2', to: id },
    { from: id, to: 'c2' },
  ])
  play({ type: 'cut', links })
  const causes = Array.from({ length: 12 }, () => play(null, 0.25).causes ?? []).flat()
  expect(causes.map(({ text }) => text)).toContain('Ben was expelled, but does not know it')
})
