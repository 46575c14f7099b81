import { type ProofStep, tagsOf } from '../../../features/rules/proof.ts'
import { Tags } from './Tags.tsx'

/** A proof in numbered steps, each with the rules and assumptions that it needs. */
export function Proof({ steps }: { steps: readonly ProofStep[] }) {
  const tags = tagsOf(steps)
  return (
    <section className="algorithm-part algorithm-proof">
      <h3>Why that holds: the proof</h3>
      <ol className="plain-list">
        {steps.map((step, index) => (
          <Step key={step.claim} {...step} number={index + 1} tags={tags} />
        ))}
      </ol>
    </section>
  )
}

/** A proof's words have formulas between dollar signs, and names from the code between backticks. */
function Marked({ text }: { text: string }) {
  return [...text.matchAll(/\$([^$]+)\$|`([^`]+)`|[^$`]+/g)].map(({ 0: words, 1: formula, 2: code, index }) => {
    if (formula !== undefined) return <Formula key={index} tex={formula} />
    return code === undefined ? words : <code key={index}>{code}</code>
  })
}

/** Letters, signs, indexes and powers. The build refuses other TeX in a proof, so this needs no typesetter. */
function Formula({ tex }: { tex: string }) {
  return [...tex.matchAll(/([_^])(?:\{([^}]*)\}|(.))|(\p{L})|[^{}]/gu)].map(({ 0: sign, index, ...groups }) => {
    const { 1: place, 2: braced, 3: single, 4: letter } = groups
    if (place === undefined) return letter === undefined ? sign : <var key={index}>{letter}</var>
    const Index = place === '_' ? 'sub' : 'sup'
    return <Index key={index}>{braced ?? single}</Index>
  })
}

interface StepProps extends ProofStep {
  number: number
  tags: ReadonlyMap<string, string>
}

function Step({ number, claim, argument, restsOn, check, needs, tags }: StepProps) {
  const needed = [...tags].filter(([name]) => needs.some((need) => need.name === name))
  const uses = restsOn ?? []
  const notes = [
    uses.length > 0 && `Uses ${uses.length > 1 ? 'steps' : 'step'} ${uses.join(', ')}.`,
    check !== undefined && `Check that watches it: ${check}.`,
  ].filter(Boolean)
  return (
    <li className="proof-step">
      <h4>
        {number}. <Marked text={claim} />
      </h4>
      {argument.map((paragraph) => (
        <p key={paragraph}>
          <Marked text={paragraph} />
        </p>
      ))}
      {needed.length > 0 && (
        <p className="proof-needs">
          Needs:{' '}
          {needed.map(([name, tag]) => (
            <span key={tag}>
              <Tags tags={[tag]} />
              {name}{' '}
            </span>
          ))}
        </p>
      )}
      {notes.length > 0 && <p className="dim">{notes.join(' ')}</p>}
    </li>
  )
}
