import './pages.css'
import { explain, type Loaded } from '../api'
import { duration } from '../time'

/** Content shows the result of a request, or why there is none. */
export function Content<T>({
  loaded,
  empty,
  children,
}: {
  loaded: Loaded<T>
  /** empty is shown instead of an empty list. */
  empty?: string
  children: (data: T) => preact.ComponentChildren
}) {
  const { data, trouble, loading } = loaded
  if (trouble) {
    return (
      <p class="sorry" role="alert">
        {explain(trouble)}
      </p>
    )
  }
  if (!data)
    return loading ? (
      <p class="soft" role="status">
        Loading…
      </p>
    ) : null
  if (empty && Array.isArray(data) && !data.length) return <p class="sorry">{empty}</p>
  return <>{children(data)}</>
}

/** ago returns how long ago something was. */
export const ago = (time: string): string => `${duration((Date.now() - Date.parse(time)) / 1000)} ago`
