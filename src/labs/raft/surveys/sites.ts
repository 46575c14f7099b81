import { formatDuration, rangeText, type SiteSurvey } from '../../../kit/index.ts'
import { isDoomed } from '../checks/monitors/memory.ts'
import { keepsToItsSite } from '../protocol/config.ts'
import type { Raft } from '../types.ts'
import { systems } from './systems.ts'

export const siteSurvey: SiteSurvey<Raft> = {
  write: (site, value) => ({ command: { type: 'put', key: 'xyzw'.charAt(site), value } }),
  isSaved: ({ type }) => type === 'ok',
  isDoomed,
  elected: 'becameLeader',
  timeouts: (config) => ({
    beat: Math.min(config.clientRetry, 5 * config.heartbeatInterval),
    giveUp: config.clientTimeout,
  }),
  systems,
  why: ({ config }) => [
    'A write needs a majority of all voters, whether they are up or down. It takes the round trip to the leader, plus the leader’s round trip to its nearest majority, plus the disks.',
    `If the leader fails, writes pause for an election, whose timeout is ${rangeText(config.electionTimeoutMin, config.electionTimeoutMax)}. Any other voter may win it, so the times vary.`,
    keepsToItsSite(config)
      ? `As in etcd, a write that was passed on to a dead leader fails after ${formatDuration(config.clientTimeout)}. Each client uses only its own site. etcd’s Go client takes turns among all endpoints that it is given, so a silent one also fails its share of the writes.`
      : `A client tries another server after ${formatDuration(config.clientRetry)}, and gives up after ${formatDuration(config.clientTimeout)}. These are not etcd’s settings: by default it keeps its leader when a cable breaks, and fails a write after 7 s.`,
  ],
}
