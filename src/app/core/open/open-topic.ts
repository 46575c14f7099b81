import { openExperiment } from './open-experiment.ts'
import { clusterIn } from '../address/place.ts'
import { loadLab } from './catalogue.ts'
import { openNamed } from './open-scenario.ts'

/** Opens the `topic` of an address: its experiment with `sandbox`, `experiment`, `servers` or `seed`, and otherwise its story. */
export async function openTopic(
  lab: string,
  query: URLSearchParams,
  change: { servers?: number; seed?: number },
  complaints: string[],
): Promise<void> {
  const topics = (await loadLab(lab))?.engine.topics ?? []
  const asked = query.get('topic')
  const topic = topics.find(({ id }) => id === asked)
  if (asked !== null && topic === undefined)
    complaints.push(
      `topic: ${lab} has no topic called “${asked.slice(0, 40)}”; expected one of ${topics.map(({ id }) => id).join(', ')}.`,
    )
  const cluster = clusterIn(query)
  if (!cluster && Object.keys(change).length === 0) await openNamed(`${lab}/${(topic ?? topics[0])?.opening}`)
  else await openExperiment(lab, topic?.id, cluster ?? { experiment: '' }, change)
}
