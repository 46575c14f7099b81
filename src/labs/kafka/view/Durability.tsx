import type { LabProps } from '../../../ui/index.ts'
import type { KafkaConfig } from '../protocol/config.ts'
import type { KafkaView } from '../view-model/view-types.ts'

/** The settings that decide what a crash loses. */
export function Durability({ view, world, dispatch }: LabProps<KafkaView>) {
  const { minInsync, crash } = world.config as KafkaConfig
  const counts = Array.from({ length: Math.max(minInsync, view.controller.brokers.length) }, (_, i) => i + 1)
  return (
    <div className="row kafka-choices">
      <label>
        min.insync.replicas
        <select
          className="select"
          value={minInsync}
          onChange={({ target }) => dispatch({ type: 'configure', config: { minInsync: Number(target.value) } })}
        >
          {counts.map((count) => (
            <option key={count}>{count}</option>
          ))}
        </select>
      </label>
      <select
        className="select"
        aria-label="Kind of crash"
        value={crash}
        onChange={({ target }) => dispatch({ type: 'configure', config: { crash: target.value } })}
      >
        <option value="process">process crash</option>
        <option value="power">power failure</option>
      </select>
      <small className="dim">Or drop your own server.properties on this page.</small>
    </div>
  )
}
