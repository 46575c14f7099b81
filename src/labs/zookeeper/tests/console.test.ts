import { describe, expect, it } from 'vitest'
import { configFile } from '../config-file/reader.ts'
import { zookeeperConsole } from '../index.ts'

describe('the console', () => {
  it('runs a pasted session and skips its output', async () => {
    const pasted = [
      '[zk: localhost:2181(CONNECTED) 0] create /a "x y"\r',
      'Created /a',
      '[zkshell: 1]\u00A0get /a',
      'x y',
      '',
      'ls /a',
    ]
    expect(await zookeeperConsole(pasted)).toEqual(['Created /a', '', 'x y', '', '', '[]'])
  })

  it('says that other commands are not modelled', async () => {
    for (const answer of await zookeeperConsole(['setquota -n 1 /a', 'help', 'constructor']))
      expect(answer).toContain('is not modelled')
  })

  it('takes a million bytes, loses its connection over more, and goes on', async () => {
    const [fits, tooLarge, after] = await zookeeperConsole([
      `create /a ${'x'.repeat(1e6)}`,
      `create /b ${'x'.repeat(1.1e6)}`,
      'ls /',
    ])
    expect(fits).toBe('Created /a')
    expect(tooLarge).toContain('KeeperErrorCode = ConnectionLoss for /b')
    expect(after).toContain('[a, zookeeper]')
  })

  it('refuses anything but a list of lines', async () => {
    await expect(zookeeperConsole('ls /' as never)).rejects.toThrow('lines: expected an array of strings')
  })
})

describe('a zoo.cfg', () => {
  const servers = [1, 2, 3].map((i) => `server.${i}=zoo${i}:2888:3888`)
  const read = (...lines: string[]) => configFile.read(lines.join('\r\n'), 'zoo.cfg')

  it('sets the timeouts and the servers, and lists what has no effect', () => {
    const file = read(
      '# ticks',
      'tickTime=500',
      'syncLimit = 2',
      'maxSessionTimeout=5000',
      'dataDir=/tmp',
      'initlimit=3',
      ...servers,
      'server.4=zoo4:2888:3888:observer;2181',
    )
    expect(file).toMatchObject({
      value: {
        servers: 4,
        config: { tickTime: '500ms', syncLimit: 2, maxSessionTicks: 10 },
        implied: { observers: 1 },
        left: [
          { key: 'dataDir', why: null },
          { key: 'initlimit', why: 'ZooKeeper spells it initLimit' },
        ],
      },
    })
  })

  it('names every wrong line', () => {
    expect(read('tickTime=2s', 'syncLimit=0', 'server.1=zoo1')).toEqual({
      ok: false,
      error: [
        'zoo.cfg:1 tickTime: expected a whole number, found “2s”',
        'zoo.cfg:2 syncLimit: expected 1 to 1000, found 0',
        'zoo.cfg:3 server.1: expected host:port:port, found “zoo1”',
      ].join('\n'),
    })
  })

  it('is told from Kafka’s settings', () => {
    expect([configFile.recognises('clientPort=2181'), configFile.recognises('zookeeper.connect=zoo1:2181')]).toEqual([
      true,
      false,
    ])
  })
})
