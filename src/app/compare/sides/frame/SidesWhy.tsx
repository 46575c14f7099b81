import { Tool } from '../../../../ui/Tool.tsx'

/** The reason that a scene gives at one of its stops. */
export function SidesWhy({ reason, onInspect, onClose }: { reason: string; onInspect(): void; onClose(): void }) {
  return (
    <aside className="sides-inspect sides-why" aria-label="Why?">
      <div className="sides-record">
        <h2>Why?</h2>
        <Tool className="button small" onClick={onClose}>
          Close
        </Tool>
      </div>
      {reason.split('\n').map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
      <Tool onClick={onInspect}>Show all requests and answers</Tool>
    </aside>
  )
}
