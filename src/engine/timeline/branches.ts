import type { Micros } from '../../base/units.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import { type Branch, FIRST_BRANCH, MOST_BRANCHES } from '../../features/run/branch.ts'
import type { Fired, Moment, Tree } from '../messages.ts'

/** A branch's commands, fired script parts and furthest instant. Holds no simulation state. */
export interface Future {
  commands: readonly TimedCommand<LabTypes>[]
  fired: readonly Fired[]
  reached: Micros
}

/** An entry of the undo or redo stack. */
interface UndoEntry {
  /** The run and branch name to restore. */
  future: Future
  name: string
  /** The moment to restore. */
  moment: Moment
  /** The branch that this action left behind. Undo removes it. */
  left: Branch | null
}

/** A deleted branch on the undo stack, and its place in the list. */
interface Deletion {
  deleted: Branch
  index: number
}

const isDeletion = (entry: UndoEntry | Deletion | undefined): entry is Deletion =>
  entry !== undefined && 'deleted' in entry

/** The inactive branches and the undo and redo stacks, stored as command lists. */
export class Branches {
  #name: string
  #others: readonly Branch[]
  #next: number
  #done: (UndoEntry | Deletion)[] = []
  #undone: UndoEntry[] = []

  constructor({ name = FIRST_BRANCH, branches = [] }: Partial<Tree> = {}) {
    this.#name = name
    this.#others = branches
    this.#next = branches.reduce((most, { id }) => Math.max(most, id), 1) + 1
  }

  get tree(): Tree {
    const last = this.#done.at(-1)
    const tree = { name: this.#name, branches: this.#others, redoable: this.#undone.length > 0 }
    return isDeletion(last) ? { ...tree, deleted: last.deleted.name } : tree
  }

  /** Records an action for undo. With `keeps`, the discarded future is saved as a branch. */
  act(future: Future, moment: Moment, keeps: boolean): void {
    const left = keeps ? { ...future, id: this.#next, name: this.#name } : null
    this.#done.push({ future, name: this.#name, moment, left })
    if (this.#done.length > UNDO_LIMIT) this.#done.shift()
    this.#undone = []
    if (left === null) return
    this.#others = [...this.#others, left].slice(-MOST_BRANCHES)
    this.#name = `Branch ${this.#next++}`
  }

  /** Returns the run as it was before the last action, or null if no action is on top of the undo stack. */
  undo(now: Future, moment: Moment): UndoEntry | null {
    const entry = this.#done.at(-1)
    if (entry === undefined || isDeletion(entry)) return null
    this.#done.pop()
    this.#undone.push({ ...entry, future: now, name: this.#name, moment })
    this.#name = entry.name
    this.#others = this.#others.filter(({ id }) => id !== entry.left?.id)
    return entry
  }

  /** Records a redo entry for an undone command that was not on the undo stack. */
  undid(now: Future, moment: Moment): void {
    this.#undone.push({ future: now, name: this.#name, moment, left: null })
  }

  /** Redoes the last undone action. Null if there is none. */
  redo(now: Future, moment: Moment): UndoEntry | null {
    const entry = this.#undone.pop()
    if (entry === undefined) return null
    this.#done.push({ ...entry, future: now, name: this.#name, moment })
    this.#name = entry.name
    if (entry.left !== null) this.#others = [...this.#others, entry.left].slice(-MOST_BRANCHES)
    return entry
  }

  /** Swaps the current branch with another. Null if the id is unknown. */
  switchTo(id: number, now: Future): Future | null {
    const target = this.#others.find((branch) => branch.id === id)
    if (target === undefined) return null
    const here = { ...now, id, name: this.#name }
    this.#others = this.#others.map((branch) => (branch === target ? here : branch))
    this.#name = target.name
    this.#done = this.#done.filter(isDeletion)
    this.#undone = []
    return target
  }

  remove(id: number): void {
    const index = this.#others.findIndex((branch) => branch.id === id)
    const deleted = this.#others[index]
    if (deleted === undefined) return
    this.#done.push({ deleted, index })
    this.#others = this.#others.toSpliced(index, 1)
  }

  /** Puts a deleted branch back. False unless deleting it was the last thing done. */
  restore(): boolean {
    const entry = this.#done.at(-1)
    if (!isDeletion(entry)) return false
    this.#done.pop()
    this.#others = this.#others.slice(1 - MOST_BRANCHES).toSpliced(entry.index, 0, entry.deleted)
    return true
  }

  /** Renames a branch. A null id means the current one. */
  rename(id: number | null, name: string): void {
    if (id === null) this.#name = name
    this.#others = this.#others.map((branch) => (branch.id === id ? { ...branch, name } : branch))
  }
}

const UNDO_LIMIT = 100
