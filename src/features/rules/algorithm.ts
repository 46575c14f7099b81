import { assert } from '../../base/assert.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { ProofStep } from './proof.ts'

/** What a lecture says of an algorithm before its pseudocode. */
export interface Algorithm<T extends LabTypes> {
  /** Its name in an address: `multi-paxos`. */
  readonly id: string
  readonly title: string
  /** Other names by which *Ask* finds it. */
  readonly keywords?: readonly string[]
  /** Whether a run with these settings uses it. If omitted, every run does. */
  applies?(config: T['config']): boolean
  /** The file in `scenarios/`, without its extension, that a link opens if the run on screen does not use it. */
  readonly scenario: string
  /** The lab's lessons that teach it. There it comes before the run's other algorithms. */
  readonly lessons?: readonly string[]
  /** How the ids of its rules begin. If omitted, it has the rules that no other algorithm of the run claims. */
  readonly rules?: readonly string[]
  /** Its state, its notation and the handlers that trace no rules. They stand before the procedures. */
  readonly blocks?: readonly CodeBlock[]
  /** Set if the pseudocode is complete enough to implement. Otherwise it is headed as an outline. */
  readonly isExact?: true
  readonly assumes: { readonly faults: string; readonly network: string; readonly clocks: string }
  readonly guarantees: string
  /** The names of the monitors that watch the guarantees. */
  readonly checks: readonly string[]
  /** Why the guarantees hold: a few sentences, or a proof. */
  readonly why: string | readonly ProofStep[]
  readonly source: string
  /** The ways to break it that its proof does not name. */
  readonly breaks?: readonly Breach[]
}

export interface CodeBlock {
  readonly title: string
  /** One line of pseudocode in each line of the text, indented with spaces. */
  readonly code: string
}

/**
 * Blocks of pseudocode, written as one text. Each begins with `# ` and its title, and an empty line ends it. The text's
 * own indentation is removed.
 */
export function listing(parts: TemplateStringsArray, ...inserted: string[]): CodeBlock[] {
  const [margin = '\n'] = /\n */.exec(parts.join('')) ?? []
  const text = String.raw({ raw: parts.map((part) => part.replaceAll(margin, '\n')) }, ...inserted)
  return text
    .trim()
    .split('\n\n')
    .map((block) => {
      const [heading = '', ...code] = block.split('\n')
      assert(heading.startsWith('# '), `a block of pseudocode must begin with “# ” and its title, not “${heading}”`)
      return { title: heading.slice('# '.length), code: code.join('\n') }
    })
}

/** A way to break an assumption or a rule. It names a scenario that shows it, a planted mistake, or both. */
export interface Breach {
  /** What goes wrong: `An acceptor forgets its promise`. */
  readonly text: string
  readonly scenario?: string
  readonly mistake?: string
}

/** The steps of its proof. An argument in a few sentences has none. */
export const proofOf = ({ why }: Algorithm<LabTypes>): readonly ProofStep[] => (typeof why === 'string' ? [] : why)

/** All ways to break it, with each scenario once: first those of its proof. */
export function breachesOf(algorithm: Algorithm<LabTypes>): Breach[] {
  const all = [...proofOf(algorithm).flatMap(({ needs }) => needs), ...(algorithm.breaks ?? [])]
  return all.filter(
    ({ scenario }, index) => scenario === undefined || all.findIndex((one) => one.scenario === scenario) === index,
  )
}

/** Whether the algorithm names this rule as its own. */
export const claims = ({ rules = [] }: Algorithm<LabTypes>, rule: string): boolean =>
  rules.some((start) => rule.startsWith(start))

/** The algorithms of a run with these settings. */
export const algorithmsUnder = (all: readonly Algorithm<LabTypes>[] | undefined, config: object) =>
  (all ?? []).filter((one) => one.applies?.(config) ?? true)

/** Whether a rule is listed under `algorithm`, in a run that uses all of `inUse`. */
export const hasRule = (
  algorithm: Algorithm<LabTypes>,
  inUse: readonly Algorithm<LabTypes>[],
  rule: string,
): boolean => (algorithm.rules === undefined ? !inUse.some((other) => claims(other, rule)) : claims(algorithm, rule))
