import { seconds, type WhatIfModel } from '../../../kit/index.ts'
import { SETTINGS } from '../scripting/settings.ts'
import type { Chain } from '../types.ts'

export const whatIf: WhatIfModel<Chain> = {
  variations: () => [],
  // A node announces its tip every 30 s, and a payment then needs a few blocks.
  settlesIn: () => seconds(90),
  slowSettings: SETTINGS.map(({ key }) => key),
}
