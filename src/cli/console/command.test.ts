import { Readable } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { netsplit, netsplitWith, scratch } from '../tests/netsplit.testing.ts'

const pipe = (chunks: readonly Buffer[], ...args: string[]) =>
  netsplitWith({ stdin: () => Readable.from(chunks) }, 'console', 'zookeeper', ...args)

describe('netsplit console', () => {
  it.each(['utf8', 'utf16le'] as const)(
    'runs a piped session in %s, however it is split, until quit',
    async (encoding) => {
      const bytes = Buffer.from('\uFEFFcreate /a größe\r\nget /a\r\nquit\r\nls /', encoding)
      const finished = await pipe([bytes.subarray(0, 16), bytes.subarray(16)])
      expect(finished).toEqual({ status: 0, stdout: 'Created /a\ngröße\n', stderr: '' })
    },
  )

  it('skips the output in a pasted session, and says so', async () => {
    const finished = await pipe([Buffer.from('[zk: localhost:2181(CONNECTED) 0] ls /\n[zookeeper]\n')])
    expect(finished).toMatchObject({ stdout: '[zookeeper]\n', stderr: 'Skipped 1 line of pasted output.\n' })
  })

  it('ends a pasted session only at a quit that was typed', async () => {
    const lines = ['[zk: 0] help', '\tclose ', '\tquit ', '[zk: 1] create /shop open', '[zk: 2] quit', '[zk: 3] ls /']
    const { stdout } = await pipe([Buffer.from(`${lines.join('\n')}\n`)])
    expect(stdout).toMatch(/\nCreated \/shop\n$/)
  })

  it('takes a zoo.cfg, as run does', async () => {
    const config = scratch().file('zoo.cfg', 'tickTime=1000\ndataDir=/tmp\n')
    const report = expect.stringContaining('1 of 2 settings have an effect') as unknown
    expect(await pipe([Buffer.from('ls /')], '--config', config)).toMatchObject({
      stdout: '[zookeeper]\n',
      stderr: report,
    })
    expect(await netsplit('run', 'zookeeper/queue', '--config', config)).toMatchObject({ status: 0 })
  })

  it('names the labs that have a console', async () => {
    expect(await netsplit('console', 'raft')).toMatchObject({
      status: 2,
      stderr: 'console: expected zookeeper, found “raft”\n',
    })
  })
})
