import './facts.css'

type Fact = readonly [name: string, text: string, isBad?: boolean]

/** A list of named values. One can be left out with `condition && fact`. */
export function Facts({ facts }: { facts: readonly (Fact | false)[] }) {
  return (
    <dl className="facts">
      {facts
        .filter((fact) => fact !== false)
        .map(([name, text, isBad]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd data-bad={isBad || undefined}>{text}</dd>
          </div>
        ))}
    </dl>
  )
}
