import { useMemo } from 'react'
import { ownName, who } from '../../base/names.ts'

interface ServerSelectProps<Server> {
  /** The accessible name. Defaults to “Server”. */
  label?: string
  servers: readonly Server[]
  /** An id, or the value of `first`. */
  value: string
  onChange(value: string): void
  /** An option before the servers, such as “nobody” or “leader (n1)”. */
  first?: { value: string; label: string }
  /** An option's text, such as “n2 (down)”. Defaults to the id. With thousands of servers, pass a stable function. */
  describe?(server: Server): string
  /** `small` is the size for a panel's heading. */
  className?: string
}

/** Picks one server, or any other process. */
export function ServerSelect<Server extends string | { id: string }>(props: ServerSelectProps<Server>) {
  const { label = 'Server', servers, value, onChange, first, describe = nameOf, className = '' } = props
  const options = useMemo(
    () =>
      servers.map((server) => (
        <option key={idOf(server)} value={idOf(server)}>
          {describe(server)}
        </option>
      )),
    [servers, describe],
  )
  return (
    <select
      className={`select ${className}`}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    >
      {first !== undefined && <option value={first.value}>{first.label}</option>}
      {options}
    </select>
  )
}

const nameOf = (server: string | { id: string }): string => (ownName(idOf(server)) ? who(idOf(server)) : idOf(server))

const idOf = (server: string | { id: string }): string => (typeof server === 'string' ? server : server.id)
