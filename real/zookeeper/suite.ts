import { once } from 'node:events'
import { existsSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { zookeeperConsole } from '../../src/labs/zookeeper/index.ts'
import { COMMAND_NAMES } from '../../src/labs/zookeeper/protocol/console/commands.ts'
import { type Sandbox, SetupError, type Suite } from '../suite.ts'
import { comparable, type Session } from './answers.ts'
import { randomSession } from './sessions.ts'

const OPTIONS = { seeds: { type: 'string', default: '1..500' }, record: { type: 'boolean' } } as const
/** zkCli mostly sleeps, so several run at once. */
const JVMS = 3
const REPEATS = 6
const RECORDED = 50
const SHOWN_DIFFERENCES = 8
const DEBIAN_JAR = '/usr/share/java/zookeeper.jar'
const MISSING = `ZooKeeper 3.8.0 was not found. Install it with a JDK (Debian 12: apt-get install zookeeper default-jdk-headless),
or set ZOOKEEPER_CLASSPATH to its jars.`

export const suite: Suite = {
  async run(sandbox, args) {
    const { values } = parseArgs({ args: [...args], options: OPTIONS })
    const [first, last] = /^(\d+)\.\.(\d+)$/.exec(values.seeds)?.slice(1).map(Number) ?? []
    if (first === undefined || last === undefined || last < first)
      throw new SetupError(`--seeds: expected a range such as 1..500, found “${values.seeds}”`)
    const seeds = Array.from({ length: last - first + 1 }, (_, i) => first + i)
    const shares = Array.from({ length: Math.min(JVMS, seeds.length) }, (_, i) =>
      seeds.filter((_seed, at) => at % JVMS === i),
    )
    const played = await Promise.all(shares.map((share) => play(sandbox, share)))
    const version = played[0]?.version.split('-')[0]
    const sessions = played.flatMap((one) => one.sessions).toSorted((a, b) => a.seed - b.seed)
    const repeated = await repeatRaces(sandbox, sessions)
    const differences = (await Promise.all(sessions.map(differenceOf))).filter((text) => text !== null)
    if (values.record === true) record(sessions)
    for (const text of differences.slice(0, SHOWN_DIFFERENCES)) console.log(text)
    const lines = sessions.flatMap(({ commands }) => commands)
    const unused = COMMAND_NAMES.filter((name) => !lines.some((line) => line.split(' ')[0] === name))
    const events = sessions.flatMap(({ answers }) => answers).filter((answer) => answer.includes('WatchedEvent')).length
    console.log(`The console against ZooKeeper ${version}`)
    console.table([
      {
        sessions: sessions.length,
        commands: lines.length,
        'with events': events,
        repeated,
        different: differences.length,
      },
    ])
    const isThin = sessions.length >= RECORDED && unused.length > 0
    if (isThin) console.log(`No session has: ${unused.join(', ')}`)
    return differences.length === 0 && !isThin
  },
}

/**
 * A failed `deleteall` sometimes prints nothing, because `ZKUtil.deleteInBatch` releases its semaphore before it records
 * the failure. Plays such sessions again, in place, and returns their number.
 */
async function repeatRaces(sandbox: Sandbox, sessions: Session[]): Promise<number> {
  const repeated = new Set<number>()
  for (let round = 0; round < REPEATS; round++) {
    const differences = await Promise.all(sessions.map(differenceOf))
    const seeds = sessions
      .filter((_, i) => /: deleteall .*\n {2}ZooKeeper: ""\n/.test(differences[i] ?? ''))
      .map(({ seed }) => seed)
    if (seeds.length === 0) break
    for (const again of (await play(sandbox, seeds)).sessions) {
      repeated.add(again.seed)
      sessions[sessions.findIndex(({ seed }) => seed === again.seed)] = again
    }
  }
  return repeated.size
}

async function play(sandbox: Sandbox, seeds: readonly number[]): Promise<{ version: string; sessions: Session[] }> {
  const classpath = process.env['ZOOKEEPER_CLASSPATH'] ?? (existsSync(DEBIAN_JAR) ? DEBIAN_JAR : null)
  if (classpath === null) throw new SetupError(MISSING)
  const options = [
    '-XX:TieredStopAtLevel=1',
    '-XX:+UseSerialGC',
    '-Dzookeeper.forceSync=no',
    '-Dzookeeper.preAllocSize=16',
  ]
  const quiet = ['-Dorg.slf4j.simpleLogger.defaultLogLevel=off', '-Dzookeeper.jmx.log4j.disable=true']
  const driver = fileURLToPath(new URL('Driver.java', import.meta.url))
  const { child, output } = sandbox.start('java', [...options, ...quiet, '-cp', classpath, driver], { stdio: 'pipe' })
  const scripts = seeds.map((seed) => ({ seed, commands: randomSession(seed) }))
  const chunks: Buffer[] = []
  child.stdout?.on('data', (chunk: Buffer) => chunks.push(chunk))
  // A driver that ends early is reported below.
  child.stdin?.on('error', () => undefined).end(scripts.map(({ commands }) => `${commands.join('\n')}\n\n`).join(''))
  await once(child, 'close').catch(() => undefined)
  const [version = '', ...printed] = Buffer.concat(chunks)
    .toString()
    .replaceAll('\r\n', '\n')
    .split('\u0002')
    .slice(0, -1)
  if (printed.length !== scripts.flatMap(({ commands }) => commands).length)
    throw new SetupError(`zkCli stopped early. ${MISSING}\n${output()}`)
  const joined = (text: string): string =>
    text
      .split('\u0001')
      .filter((part) => part !== '')
      .map((part) => part.replace(/\n$/, ''))
      .join('\n')
  const sessions = scripts.map((script) => ({
    ...script,
    answers: printed.splice(0, script.commands.length).map(joined).map(comparable),
  }))
  return { version, sessions }
}

async function differenceOf({ seed, commands, answers }: Session): Promise<string | null> {
  const own = (await zookeeperConsole(commands)).map(comparable)
  const at = answers.findIndex((answer, i) => answer !== own[i])
  if (at === -1) return null
  const [real, lab] = [answers[at], own[at]].map((answer) => JSON.stringify(answer))
  return `Seed ${seed}, line ${at + 1}: ${commands[at]}\n  ZooKeeper: ${real}\n  lab:       ${lab}`
}

function record(sessions: readonly Session[]): void {
  if (sessions.length < RECORDED) throw new SetupError(`--record needs ${RECORDED} sessions, found ${sessions.length}`)
  const lines = sessions.slice(0, RECORDED).map((session) => `${JSON.stringify(session)}\n`)
  writeFileSync(new URL('recording.ndjson', import.meta.url), lines.join(''))
}
