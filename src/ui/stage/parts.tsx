import { createContext, type ReactNode, use } from 'react'
import type { StageChoice } from '../../features/definition/pictures.ts'

/** What the current beat wants on the stage. The names are those of the lab's `pictures`. */
export const StageChoiceContext = createContext<StageChoice | undefined>(undefined)

/** The picture that the beat asks for, if any. */
export const usePicture = (): string | undefined => use(StageChoiceContext)?.picture

/** Whether a part is drawn. `usually` holds unless the beat shows or hides it. */
export const useShows = (name: string, usually = true): boolean => use(StageChoiceContext)?.parts[name] ?? usually

/** Of parts that are drawn only on request, the first that the beat shows. */
export function useAskedPart<Name extends string>(names: readonly Name[]): Name | undefined {
  const parts = use(StageChoiceContext)?.parts
  return names.find((name) => parts?.[name])
}

/** A named part of an SVG picture, which a beat can hide or point at. */
export function StagePart({ name, usually, children }: { name: string; usually?: boolean; children: ReactNode }) {
  return useShows(name, usually) ? <g data-stage-part={name}>{children}</g> : null
}

/** Whether the beat chooses a picture or any of its parts. */
export function useIsStaged(): boolean {
  const choice = use(StageChoiceContext)
  return choice !== undefined && (choice.picture !== undefined || Object.keys(choice.parts).length > 0)
}
