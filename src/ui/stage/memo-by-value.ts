import { type FunctionComponent, memo } from 'react'

/**
 * Like `memo`, for small props that are plain data and new in every frame. Functions are not compared, so they must be
 * stable.
 */
export const memoByValue = <P extends object>(component: FunctionComponent<P>) =>
  memo(component, (a, b) => JSON.stringify(a) === JSON.stringify(b))
