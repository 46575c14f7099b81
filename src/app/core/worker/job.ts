import type { FromEngine, ToEngine } from '../../../engine/messages.ts'
import { openPort, type Port } from './port.ts'

/**
 * Gives a job to an engine of its own, so that the run on screen goes on. A failure closes that engine. Neither function
 * is called once it is closed.
 */
export function startJob(job: ToEngine, hear: (message: FromEngine) => void, failed: (why: string) => void): Port {
  let isOpen = true
  const close = (): void => {
    isOpen = false
    port.close()
  }
  const died = (why: string): void => {
    if (!isOpen) return
    close()
    failed(why)
  }
  const port = openPort({
    died,
    hear: (message) => (message.type === 'broken' ? died(message.text) : isOpen && hear(message)),
  })
  port.post(job)
  return { post: port.post, close }
}
