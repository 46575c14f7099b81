import { BadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { expectOutput, writeOutput } from '../files.ts'
import { servePage } from '../page-server.ts'
import { print } from '../print.ts'
import { startCluster } from './cluster.ts'
import { pageRoutes } from './page-routes.ts'

export type HttpOptions = Given<'httpPorts' | 'save'>

/** `serve raft --http`: runs a cluster and its page until `end` resolves. */
export async function serveHttp(
  port: number,
  { httpPorts, save }: HttpOptions,
  end: () => Promise<void>,
): Promise<void> {
  const ports = readPorts(httpPorts)
  await expectOutput(save, '--save')
  const cluster = await startCluster(ports)
  try {
    const page = await servePage(port, pageRoutes(cluster.run))
    const first = cluster.addresses.get('n1')
    print(
      ...[...cluster.addresses].map(([id, address]) => `${id}  http://${address}${id === 'n1' ? '  (leader)' : ''}`),
      '',
      `  curl -XPOST ${first}/key -d '{"foo": "bar"}'`,
      `  curl ${first}/key/foo`,
      '',
      `Watch, crash and cut at ${page.url}?lab=raft&live (Ctrl-C ends it)`,
    )
    await end()
    await page.close()
  } finally {
    await cluster.close()
  }
  if (save === undefined) return
  await writeOutput(save, '--save', cluster.run.file())
  print(`Saved the run in ${save}`)
}

function readPorts(text = '8180,8280,8380'): number[] {
  const ports = text.split(',').map((word) => (/^\s*\d{1,5}\s*$/.test(word) ? Number(word) : Infinity))
  if (ports.length > 9 || ports.some((port) => port > 65_535))
    throw new BadInput(
      `--http-ports: expected a port for each of 1 to 9 servers, as in 8180,8280,8380, found “${text}”`,
    )
  const twice = ports.find((port, i) => port !== 0 && ports.indexOf(port) < i)
  if (twice !== undefined) throw new BadInput(`--http-ports: expected different ports, found ${twice} twice`)
  return ports
}
