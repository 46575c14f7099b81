import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as readAll } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { netsplit, scratch } from '../tests/netsplit.testing.ts'
import { close, listen } from '../page-server.ts'
import { type Cluster, startCluster } from './cluster.ts'
import { MAX_BODY_BYTES } from './http.ts'
import { pageRoutes } from './page-routes.ts'

let cluster: Cluster
const page = createServer((asked, response) => pageRoutes(cluster.run)(asked.url ?? '', response, asked))

beforeAll(async () => {
  cluster = await startCluster([0, 0, 0])
  await listen(page, 0)
})
afterAll(() => Promise.all([cluster.close(), close(page)]))

function call(where: string, line: string, body = '', headers = {}) {
  const [method, path] = line.split(' ')
  const address = cluster.addresses.get(where) ?? `127.0.0.1:${(page.address() as AddressInfo).port}`
  return new Promise<{ status?: number | undefined; text: string; leader?: unknown }>((resolve, reject) => {
    const asked = request(`http://${address}${path}`, { method, headers, agent: false }, (answer) => {
      const { statusCode: status, headers: got } = answer
      void readAll(answer).then((text) => resolve({ status, text: text.trim(), leader: got['x-raft-leader'] }))
    })
    asked.on('error', reject).end(body)
  })
}

const onPage = (...commands: object[]) => call('page', 'POST /live/commands', JSON.stringify(commands))

it('writes, reads and deletes at the leader, and a follower names the leader', async () => {
  expect(await call('n1', 'POST /key', '{"foo": "bar", "é/b": "ü"}')).toEqual({ status: 200, text: '' })
  expect(await call('n3', 'POST /key', '{"foo": "never"}')).toEqual({
    status: 500,
    text: 'not leader',
    leader: cluster.addresses.get('n1'),
  })
  expect(await call('n3', 'GET /key/foo')).toMatchObject({ status: 500, text: 'not leader' })
  expect((await call('n1', 'GET /key/foo')).text).toBe('{"foo":"bar"}')
  expect((await call('n1', 'GET /key/%C3%A9%2Fb')).text).toBe('{"é/b":"ü"}')
  await call('n1', 'DELETE /key/foo')
  expect((await call('n1', 'GET /key/foo')).text).toBe('{"foo":""}')
})

it.each([
  ['n1', 'POST /key', '{foo: bar}', {}, 400, 'expected JSON'],
  ['n1', 'POST /key', '{"a": "1", "foo": 5}', {}, 400, '"foo": expected a text'],
  ['n1', 'POST /key', 'x'.repeat(MAX_BODY_BYTES + 1), {}, 413, 'at most 65536 bytes'],
  ['n1', 'PUT /key/foo', '', {}, 405, 'expected GET or DELETE'],
  ['n1', 'GET /key/foo?stale', '', {}, 404, 'without a query'],
  ['n1', 'GET /key/foo', '', { host: 'other.example' }, 403, 'Host'],
  ['n1', 'POST /key', '{"a": "1"}', { origin: 'https://other.example' }, 403, 'Origin'],
  ['page', 'POST /live/commands', '[]', { origin: 'null' }, 403, 'Origin'],
  ['page', 'POST /live/commands', '[{"type": "crash"}]', {}, 400, 'command 1'],
  ['page', 'POST /live/commands', '[{"type": "network", "settings": {"duplication": 1}}]', {}, 400, 'duplicated'],
])('refuses bad request %# and does nothing', async (where, line, body, headers, status, text) => {
  const before = cluster.run.commands.length
  expect(await call(where, line, body, headers)).toEqual({ status, text: expect.stringContaining(text) })
  expect(cluster.run.commands).toHaveLength(before)
})

it('closes the connection of a crashed server, and times out without a quorum', async () => {
  await onPage({ type: 'crash', process: 'n2' }, { type: 'crash', process: 'n3' })
  await expect(call('n2', 'GET /key/foo')).rejects.toThrow(/socket hang up|ECONNRESET/)
  expect(await call('n1', 'POST /key', '{"foo": "late"}')).toEqual({
    status: 500,
    text: expect.stringMatching(/^timed out/),
  })
}, 20_000)

it('saves a run that replays with the same fingerprint', async () => {
  const saved = scratch().file('run.json', (await call('page', 'GET /live/run.json')).text)
  const { stdout } = await netsplit('run', saved, '--json')
  expect(JSON.parse(stdout)).toMatchObject({ sameFingerprint: true, doubts: [], outcome: 'passed' })
})

it('names a port that is in use', async () => {
  const { port } = page.address() as AddressInfo
  const { status, stderr } = await netsplit('serve', 'raft', '--http', '--http-ports', `0,${port},0`)
  expect({ status, stderr }).toEqual({ status: 2, stderr: `--http-ports: ${port} is taken, choose another\n` })
})
