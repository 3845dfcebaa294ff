import type { Histogram } from '../types'
import { choose } from '../address'
import { px, useSize } from '../size'
import { Ticks } from '../ticks'
import { moment } from '../time'

const height = 44

/** Bars shows how many lines there were, with warnings and errors. The slider on it goes to a time. */
export function Bars({ histogram, at }: { histogram: Histogram; at: string }) {
  const { element, width } = useSize<HTMLDivElement>()
  const { all, warnings, errors, step } = histogram
  const start = Date.parse(histogram.start)
  const end = start + all.length * step * 1000
  const top = Math.max(1, ...all)
  const each = width / all.length
  const x = (time: number) => ((time - start) / (end - start)) * width
  const sum = (list: number[]) => list.reduce((total, count) => total + count, 0).toLocaleString('en')
  const bar = (count: number, i: number, kind: string) => {
    const size = count && Math.max(1.5, (count / top) * height)
    return (
      <rect key={kind + i} class={kind} x={i * each} width={Math.max(1, each - 1)} y={height - size} height={size} />
    )
  }
  return (
    <div class="bars" ref={element}>
      <svg
        width={width}
        height={height}
        role="img"
        aria-label={`${sum(all)} lines, ${sum(warnings)} warnings, ${sum(errors)} errors since ${moment(start)}`}
      >
        {all.map((count, i) => bar(count, i, 'all'))}
        {warnings.map((count, i) => bar(count + errors[i], i, 'warnings'))}
        {errors.map((count, i) => bar(count, i, 'errors'))}
      </svg>
      <div class="ticks" aria-hidden="true">
        <Ticks from={start} to={end} width={width} />
        <i>
          {sum(all)} lines · {sum(errors)} errors
        </i>
      </div>
      {at && <div class="cursor" style={{ left: px(x(Date.parse(at))) }} />}
      <input
        type="range"
        min={start}
        max={end}
        step={step * 1000}
        value={at ? Date.parse(at) : end}
        aria-label="Show the lines of another time"
        aria-valuetext={at ? moment(at) : 'now'}
        onChange={(event) => choose({ at: new Date(Number(event.currentTarget.value)).toISOString() })}
      />
    </div>
  )
}
