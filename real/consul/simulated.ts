import { lab } from '../../src/labs/gossip/lab.ts'
import type { Gossip } from '../../src/labs/gossip/types.ts'
import { LabRun, simulate } from '../trials/lab-run.ts'
import { type Agents, cases } from './cases.ts'

class GossipRun extends LabRun<Gossip> implements Agents {
  protected lineOf(note: Gossip['note']): string | null {
    if (note.type === 'probeFailed') return `suspects ${note.node}`
    const isNews = note.type === 'believes' && (note.standing === 'dead' || note.before !== 'suspect')
    return isNews ? `${note.node} is ${note.standing}` : null
  }

  kill = (agents: readonly string[]) => this.do({ kill: agents.join(' ') })
  restart = (agent: string) => this.do({ restart: agent })
  pause = (agent: string) => this.do({ pause: agent })
  resume = (agent: string) => this.do({ resume: agent })
}

export const simulated = () =>
  simulate(cases, (servers, seed) => new GossipRun(lab, { seed, servers, setup: { preset: 'lan' } }))
