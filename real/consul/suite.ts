import { must } from '../../src/base/assert.ts'
import { freePort, LOOPBACK, type Sandbox } from '../suite.ts'
import { Servers, suiteOf } from '../trials/suite-of.ts'
import { timeUntil } from '../trials/trials.ts'
import { type Agents, agentsOf, cases, untilAll } from './cases.ts'
import { simulated } from './simulated.ts'

/** One server and its client agents, with the default `gossip_lan`. */
class Consul extends Servers implements Agents {
  readonly #size: number
  readonly #configs = new Map<string, string>()

  constructor(sandbox: Sandbox, size: number) {
    super(sandbox)
    this.#size = size
  }

  async open(): Promise<void> {
    const began = this.now()
    const first = await freePort()
    for (const agent of agentsOf(this.#size)) {
      const port = agent === 'g1' ? first : await freePort()
      const config = [
        `node_name="${agent}" data_dir="${port}" bind_addr="${LOOPBACK}" client_addr="${LOOPBACK}"`,
        `ports { serf_lan=${port} server=${await freePort()} serf_wan=-1 http=-1 dns=-1 grpc=-1 }`,
        'disable_update_check=true',
        agent === 'g1' ? 'server=true bootstrap=true' : `retry_join=["${LOOPBACK}:${first}"] retry_interval="1s"`,
      ]
      this.#configs.set(agent, config.join('\n'))
      await this.restart(agent)
      await timeUntil(this, began, `${agent} is alive`, 'g1')
    }
    for (const agent of agentsOf(this.#size)) await untilAll(this, this.#size, began, agent, 'alive')
  }

  protected lineOf(text: string): string | null {
    const [, event, agent] = /(Suspect|EventMemberFailed:|EventMemberJoin:) (g\d+) /.exec(text) ?? []
    if (event === undefined) return null
    return event === 'Suspect' ? `suspects ${agent}` : `${agent} is ${event.includes('Join') ? 'alive' : 'dead'}`
  }

  restart = async (agent: string) =>
    this.spawn(agent, 'consul', ['agent', '-hcl', must(this.#configs.get(agent), agent)])
  pause = async (agent: string) => void this.processes.get(agent)?.kill('SIGSTOP')
  resume = async (agent: string) => void this.processes.get(agent)?.kill('SIGCONT')
}

export const suite = suiteOf<number, Agents>({
  program: 'consul',
  install: 'conda-forge: consul',
  recording: new URL('recording.json', import.meta.url),
  cases,
  servers: (sandbox, size) => new Consul(sandbox, size),
  simulated,
})
