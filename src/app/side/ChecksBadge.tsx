import { useStore } from '../store.ts'

/** Counts broken properties and failed expectations. A missed goal of a challenge is neither. */
export function ChecksBadge() {
  const broken = useStore((s) =>
    s.violations.length === 0 ? 0 : new Set(s.violations.map(({ monitor }) => monitor)).size,
  )
  const unmet = useStore((s) => (s.scenario?.challenge ? 0 : s.expectations.filter(({ ok }) => ok === false).length))
  if (broken + unmet === 0) return null
  return (
    <span className="badge bad">
      {broken + unmet}
      <span className="visually-hidden"> broken</span>
      <span aria-hidden="true"> ✗</span>
    </span>
  )
}
