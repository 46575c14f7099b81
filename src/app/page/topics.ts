import { openBuiltIn } from '../open/open-actions.ts'
import { useStore } from '../store.ts'

/** The lab's topics, the one that the run belongs to, and how to open another at its opening scene. */
export function useTopics() {
  const lab = useStore((s) => s.lab?.engine)
  const topics = lab?.topics ?? []
  const current = useStore(({ run, frame }) => {
    const setup = run?.lab === lab?.id ? run?.setup : undefined
    if (setup === undefined || topics.length < 2) return undefined
    return topics.find((topic) =>
      topic.includes({ processes: setup.processes, config: frame?.world.config ?? setup.config }),
    )
  })
  const choose = (id: string) => openBuiltIn(`${lab?.id}/${topics.find((topic) => topic.id === id)?.opening}`)
  return { topics, current, choose }
}
