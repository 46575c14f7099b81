import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual, parseArgs } from 'node:util'
import { freePort, LOOPBACK, type Sandbox, SetupError, type Suite } from '../suite.ts'
import { type Answers, catalogCase, leaseCase, type Status } from './cases.ts'
import { simulated } from './simulated.ts'

export const suite: Suite = {
  async run(sandbox, args) {
    const { values } = parseArgs({ args: [...args], options: { record: { type: 'boolean' } } })
    const real = { etcd: await etcd(sandbox), consul: await consul(sandbox) }
    if (values.record === true)
      writeFileSync(new URL('recording.json', import.meta.url), `${JSON.stringify(real, null, 2)}\n`)
    const own = await simulated()
    for (const name of ['etcd', 'consul'] as const)
      for (const [question, answer] of Object.entries(real[name])) {
        const verdict = isDeepStrictEqual(answer, own[name][question])
          ? 'same'
          : `lab: ${JSON.stringify(own[name][question])}`
        console.log(`${name}, ${question}: ${JSON.stringify(answer)} (${verdict})`)
      }
    return isDeepStrictEqual(real, own)
  },
}

async function awaitReady(url: string, ready: RegExp, advice: () => string): Promise<void> {
  for (let tries = 0; tries < 100; tries++) {
    if (
      ready.test(
        await fetch(url).then(
          (response) => response.text(),
          () => '',
        ),
      )
    )
      return
    await sleep(200)
  }
  throw new SetupError(advice())
}

const encode = (text: string): string => Buffer.from(text).toString('base64')
const decode = (text: string): string => Buffer.from(text, 'base64').toString()

async function etcd(sandbox: Sandbox): Promise<Answers> {
  const url = `http://${LOOPBACK}:${await freePort()}`
  const peer = `http://${LOOPBACK}:${await freePort()}`
  const flags = [
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`,
  ]
  const { output } = sandbox.start('etcd', flags, { stopWith: 'SIGKILL' })
  await awaitReady(
    `${url}/health`,
    /true/,
    () => `etcd did not start. Install it (Debian: apt-get install etcd-server).\n${output()}`,
  )
  const post = (path: string, body: object) =>
    fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })
  const everything = { key: encode('a'), range_end: encode('z') }
  const watch = (from: object) => post('watch', { create_request: { ...everything, ...from } }).then(eventsOf)
  const events = await watch({})
  return leaseCase({
    grant: async (ID, TTL) => Number(((await (await post('lease/grant', { ID, TTL })).json()) as { TTL: string }).TTL),
    put: async (key, value, lease) => (await post('kv/put', { key: encode(key), value: encode(value), lease })).ok,
    revoke: async (ID) => void (await post('lease/revoke', { ID })),
    keys: async () =>
      ((await (await post('kv/range', everything)).json()) as { kvs: { key: string }[] }).kvs.map(({ key }) =>
        decode(key),
      ),
    wait: (time) => sleep(time * 1000),
    events,
    async replay(after) {
      const replayed = await watch({ start_revision: after + 1 })
      await sleep(500)
      return replayed()
    },
  })
}

/** Reads a watch stream in the background. The function returns the events so far. */
function eventsOf({ body }: Response): () => string[] {
  type Line = { result: { events?: { type?: string; kv: { key: string; mod_revision: string } }[] } }
  let text = ''
  const collect = new WritableStream<Uint8Array>({ write: (chunk) => void (text += Buffer.from(chunk).toString()) })
  // The stream breaks when the server is stopped.
  body?.pipeTo(collect).catch(() => undefined)
  return () =>
    text
      .trim()
      .split('\n')
      .flatMap((line) => (JSON.parse(line) as Line).result.events ?? [])
      .map(({ type = 'PUT', kv }) => `${type} ${decode(kv.key)} at ${kv.mod_revision}`)
}

const putTo =
  (url: string) =>
  (path: string, body: object = {}) =>
    fetch(`${url}/${path}`, { method: 'PUT', body: JSON.stringify(body) })

async function statusOf(url: string, service: string): Promise<string> {
  const checks = (await (await fetch(`${url}/agent/checks`)).json()) as Record<string, { Status: string }>
  return checks[`service:${service}`]?.Status ?? 'missing'
}

/** Answers Consul's HTTP checks with these results. Each check first reads what the one before has led to. */
async function thresholds(url: string, results: readonly Status[]): Promise<string[]> {
  const port = await freePort()
  const statuses = [] as string[]
  const server = createServer(async (_request, response) => {
    const turn = statuses.push(await statusOf(url, 'flaky')) - 1
    response.writeHead({ passing: 200, warning: 429, critical: 500 }[results[turn] ?? 'passing']).end()
  }).listen(port, LOOPBACK)
  const Check = {
    HTTP: `http://${LOOPBACK}:${port}`,
    Interval: '1s',
    FailuresBeforeCritical: 3,
    SuccessBeforePassing: 2,
  }
  await putTo(url)('agent/service/register', { Name: 'flaky', Check })
  for (let tries = 0; tries < 200 && statuses.length <= results.length; tries++) await sleep(200)
  await putTo(url)('agent/service/deregister/flaky')
  server.close().closeAllConnections()
  return statuses.slice(1, results.length + 1)
}

async function afterSilence(url: string, times: readonly number[]): Promise<string[]> {
  await putTo(url)('agent/service/register', { Name: 'silent', Check: { TTL: '2s' } })
  await putTo(url)('agent/check/pass/service:silent')
  return Promise.all(times.map((time) => sleep(time * 1000).then(() => statusOf(url, 'silent'))))
}

async function startConsul(sandbox: Sandbox): Promise<string> {
  const http = await freePort()
  const server = await freePort()
  const serf = await freePort()
  const ports = `ports { http=${http} server=${server} serf_lan=${serf} serf_wan=-1 dns=-1 grpc=-1 }`
  const flags = [
    '-bind',
    LOOPBACK,
    '-client',
    LOOPBACK,
    '-node',
    'm1',
    '-hcl',
    'disable_update_check=true',
    '-hcl',
    ports,
  ]
  const { output } = sandbox.start('consul', ['agent', '-dev', ...flags], { stopWith: 'SIGKILL' })
  const url = `http://${LOOPBACK}:${http}/v1`
  await awaitReady(
    `${url}/health/node/m1`,
    /serfHealth/,
    () => `Consul did not start. Install it (conda-forge: consul), and put it on the PATH.\n${output()}`,
  )
  return url
}

async function consul(sandbox: Sandbox): Promise<Answers> {
  const url = await startConsul(sandbox)
  const put = putTo(url)
  const query = (options: string) => fetch(`${url}/health/service/foo?${options}`)
  const indexOf = (response: Response) => response.headers.get('x-consul-index')
  // The agent's first full sync comes within 3 s.
  await sleep(3500)
  return catalogCase({
    async do(step) {
      if (step === 'register') await put('agent/service/register', { Name: 'foo', Tags: ['v1'], Check: { TTL: '10m' } })
      else if (step === 'register another service') await put('agent/service/register', { Name: 'bar' })
      else if (step === 'write a key') await put('kv/k')
      else if (step === 'deregister') await put('agent/service/deregister/foo')
      else await put('agent/check/update/service:foo', { Status: step.replace(' again', '') })
      await sleep(300)
    },
    async statuses(passingOnly) {
      const rows = (await (await query(passingOnly ? 'passing' : '')).json()) as {
        Checks: { ServiceID: string; Status: string }[]
      }[]
      return rows.flatMap(({ Checks }) =>
        Checks.filter(({ ServiceID }) => ServiceID === 'foo').map(({ Status }) => Status),
      )
    },
    async wakes(change) {
      const blocked = query(`index=${indexOf(await query(''))}&wait=2s`)
      await sleep(100)
      await change()
      const woke = await Promise.race([blocked.then(() => true), sleep(700, false)])
      await blocked
      return woke
    },
    count: async (tag) => ((await (await query(`tag=${tag}`)).json()) as unknown[]).length,
    thresholds: (results) => thresholds(url, results),
    afterSilence: (times) => afterSilence(url, times),
  })
}
