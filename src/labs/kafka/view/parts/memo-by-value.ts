import { type FunctionComponent, memo } from 'react'

/** Renders again only if the props differ as JSON. The view is a new object in every frame, though little of it changes. */
export const memoByValue = <P extends object>(Component: FunctionComponent<P>) =>
  memo(Component, (a, b) => JSON.stringify(a) === JSON.stringify(b))
