import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { zookeeperConsole } from '../../src/labs/zookeeper/index.ts'
import { COMMAND_NAMES } from '../../src/labs/zookeeper/protocol/console/commands.ts'
import { comparable, type Session } from './answers.ts'
import { randomSession } from './sessions.ts'

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8')
const recorded = read('recording.ndjson')
  .trim()
  .split(/\r?\n/)
  .map((line) => JSON.parse(line) as Session)
const tutorials = JSON.parse(read('tutorials.json')) as (Omit<Session, 'seed'> & { name: string })[]

describe('the console and the recorded answers of ZooKeeper 3.8.0', () => {
  it.each(tutorials)('agree in the session $name', async ({ commands, answers }) => {
    expect((await zookeeperConsole(commands)).map(comparable)).toEqual(answers.map(comparable))
  })

  it('agree in 50 random sessions that use every command', async () => {
    expect(recorded).toHaveLength(50)
    for (const { seed, commands, answers } of recorded) {
      expect(commands).toEqual(randomSession(seed))
      expect((await zookeeperConsole(commands)).map(comparable), `seed ${seed}`).toEqual(answers)
    }
    const used = recorded.flatMap(({ commands }) => commands.map((line) => line.split(' ')[0]))
    expect(COMMAND_NAMES.filter((name) => !used.includes(name))).toEqual([])
  })
})
