import { capitalize } from '../../../kit/index.ts'
import { type LabProps, ServerSelect } from '../../../ui/index.ts'
import type { ClocksView, FriendView } from '../view-model/view-types.ts'

/** The friend that a panel is about: the selected one, or the first. */
export const chosenFriend = ({ view, selected }: Pick<LabProps<ClocksView>, 'view' | 'selected'>): FriendView =>
  (view.friends.find(({ id }) => id === selected) ?? view.friends[0]) as FriendView

const nameOf = ({ id }: FriendView): string => capitalize(id)

export function FriendChoice({ view, selected, onSelect }: LabProps<ClocksView>) {
  const { id } = chosenFriend({ view, selected })
  return (
    <div className="server-head section">
      <h3>{capitalize(id)}</h3>
      <ServerSelect label="Friend" servers={view.friends} value={id} describe={nameOf} onChange={onSelect} />
    </div>
  )
}
