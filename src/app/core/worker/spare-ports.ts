import type { Listener, Port } from './port-types.ts'
import { openPort } from './port.ts'

export interface HiredPort extends Port {
  /** Keeps the idle engine for the next job. A new one would load and compile the lab again. */
  release(): void
}

interface Engine {
  port: Port
  listener: Listener
  timer?: ReturnType<typeof setTimeout>
}

const KEPT_MS = 60_000

const spares = new Set<Engine>()

function started(listener: Listener): Engine {
  const engine: Engine = {
    listener,
    port: openPort({ hear: (message) => engine.listener.hear(message), died: (why) => engine.listener.died(why) }),
  }
  return engine
}

/** A spare engine, or else a new one. */
export function hirePort(listener: Listener): HiredPort {
  const [engine = started(listener)] = spares
  spares.delete(engine)
  clearTimeout(engine.timer)
  engine.listener = listener
  function close(): void {
    spares.delete(engine)
    engine.port.close()
  }
  return {
    post: (message) => engine.port.post(message),
    close() {
      // After its release, the engine may work for another job.
      if (engine.listener === listener) close()
    },
    release() {
      engine.listener = { hear: () => undefined, died: close }
      engine.timer = setTimeout(close, KEPT_MS)
      spares.add(engine)
    },
  }
}
