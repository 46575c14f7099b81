import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'
import { digestOf } from './report.ts'

const { folder: scenarios, file } = scratch()
const luck = { format: 1, lab: 'raft', title: 'Luck', seed: 1, until: '400ms', expect: ['n3 is leader'] }
file('luck.json', JSON.stringify(luck))
file('fixed.json', JSON.stringify({ ...luck, fixedSeed: true, expect: ['there is a leader'] }))
file('torn.json', '{')

async function inShards(of: number, ...args: string[]): Promise<string> {
  const { folder } = scratch()
  for (let i = 1; i <= of; i++)
    await netsplit(...args, '--jobs', '1', '--shard', `${i}/${of}`, '--report', join(folder, `${i}.json`))
  return folder
}

const withoutTimes = (text: string): string => text.replaceAll(/"seconds":[\d.e-]+| time="[\d.]+"/g, '')

const silent = scratch().file('silent.js', 'server({})')

it.each([
  ['scenarios', ['check', scenarios, '--seeds', '1..7']],
  ['scenarios up to two failures', ['check', scenarios, '--seeds', '1..9', '--max-failures', '2']],
  ['a program', ['check', silent, '--exercise', 'echo', '--trust', '--seeds', '1..3']],
  ['a hunt', ['hunt', 'raft', '--mistake', 'voteTwice', '--seeds', '1..4']],
])('merged shards of %s give the text, JSON, JUnit and exit code of one machine', async (_, args) => {
  const reports = await inShards(args[0] === 'hunt' ? 2 : 4, ...args)
  const junit = join(scratch().folder, 'junit.xml')
  const output = async (...command: string[]) => {
    const { status, stdout } = await netsplit(...command, '--junit', junit)
    return { status, stdout: withoutTimes(stdout), junit: withoutTimes(readFileSync(junit, 'utf8')) }
  }
  const whole = await inShards(1, ...args)
  const merged = await output('merge-reports', reports, '--json')
  expect(merged).toEqual(await output(...args, '--jobs', '1', '--json'))
  expect(merged.junit).toContain('<failure')
  expect(await output('merge-reports', reports)).toEqual(await output('merge-reports', whole))
})

it('counts a repeated shard once, and refuses missing, damaged and foreign reports', async () => {
  const reports = await inShards(3, 'check', 'ping/a-server-crashes', '--seeds', '1..6')
  const path = (name: string): string => join(reports, `${name}.json`)
  const merge = () => netsplit('merge-reports', reports)
  const refusal = (text: string) => ({ status: 2, stdout: '', stderr: expect.stringContaining(text) })
  copyFileSync(path('2'), path('retry'))
  expect(await merge()).toEqual({
    status: 0,
    stdout: expect.stringContaining('passed: 6 runs of 1 scenario'),
    stderr: expect.stringContaining('repeats shard 2/3, which counts once'),
  })
  const text = readFileSync(path('2'), 'utf8')
  writeFileSync(path('retry'), text.slice(0, -20))
  expect(await merge()).toEqual(refusal('retry.json: the report is damaged'))
  const { digest: _, ...older } = { ...(JSON.parse(text) as { digest: string }), version: '0.0.1, engine 1' }
  writeFileSync(path('retry'), JSON.stringify({ ...older, digest: digestOf(older) }))
  expect(await merge()).toEqual(refusal('found one of 0.0.1, engine 1'))
  await netsplit('check', 'ping/a-server-crashes', '--seeds', '1..7', '--shard', '2/3', '--report', path('retry'))
  expect(await merge()).toEqual(refusal('expected a shard of the same job'))
  rmSync(path('retry'))
  rmSync(path('3'))
  expect(await merge()).toEqual(refusal('expected 3 finished shards; run 3/3 again'))
})
