import type { Picture } from '../../../kit/index.ts'
import { LOOKUPS, TITLES } from '../protocol/config.ts'

const parts = {
  lists: 'the address lists of the callers and load balancers',
  source: 'the registry, or its DNS; behind a load balancer a lesson usually hides it',
  servers: 'each registry server; hidden, one robot stands for all while they are all up or all down',
  agents: 'the agent on each machine; in a lesson usually drawn only for the topic Registry',
  lamps: 'a load balancer’s count of failed checks, on each roof',
  countdown: 'the time until a file is rewritten or a DNS answer expires',
  index: 'the index of the registry’s list and of each watcher’s copy; usually hidden',
  open: 'the unanswered requests of each address in a load balancer’s list; usually hidden',
  plot: 'the free plot for a replacement; in a lesson usually hidden',
  rules: 'the settings that decide how long a dead address is used; usually hidden',
  tries: 'beside each hard-coded address, the fate of a request that is retried once; usually hidden',
  history: 'in place of the street, the checks, lists and failed requests around the latest death; usually hidden',
  waits: 'in place of the street, how long a config file stays stale for each moment of death; usually hidden',
  slider: 'the race’s own slider for the check interval; usually hidden',
  strip: 'the time since the latest death, with the failed requests',
  race: 'in place of the street, the same death under all five methods on one time axis; usually hidden',
  ...Object.fromEntries(LOOKUPS.map((id) => [`${id}-lane`, `the race’s lane for ${TITLES[id]}`])),
}

export const pictures: readonly Picture[] = [
  { id: 'street', says: 'The callers with their lists, and a house for each address', parts },
  { id: 'queue', says: 'The queue of f1, over the requests of c1 in each second. It needs a `workTime`', parts: {} },
]
